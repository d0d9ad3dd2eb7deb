- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5bf8c179-8f16-482a-bb11-c507f9cdaaf3
    name: abandoned-overdue-1-3537d6c5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: abandoned
      uid: 5bf8c179-8f16-482a-bb11-c507f9cdaaf3
    uid: 6f6ac0fa-0b02-41c7-af00-b5da8c42e8c6
  spec:
    idempotencyKey: work-item:5bf8c179-8f16-482a-bb11-c507f9cdaaf3:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5bf8c179-8f16-482a-bb11-c507f9cdaaf3:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/abandoned","type":"dev.workitem.overdue.v1","subject":"abandoned","time":"2026-12-31T07:17:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"abandoned","uid":"5bf8c179-8f16-482a-bb11-c507f9cdaaf3","title":"Do
        abandoned","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do abandoned","shortID":"3537d6c55db18eb3656d47cc"}}'
      format: Webhook
    payloadDigest: sha256:f443d27c4ebf3e2f3255d5668413199916cff84b51d35c2793cd597b80bcad3d
    providerName: rejecting
    transition: Overdue
    transitionTime: "2026-12-31T07:17:08Z"
    workItemRef:
      name: abandoned
      uid: 5bf8c179-8f16-482a-bb11-c507f9cdaaf3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:08Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: Abandoned
      status: "False"
      type: Delivered
    decision:
      action: Abandon
      by: ada
      reason: They were called.
      time: "2026-12-31T07:17:13Z"
    finishedTime: "2026-12-31T07:17:13Z"
    firstAttemptTime: "2026-12-31T07:17:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:17:08Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:17:08Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Superseded
    retryStartTime: "2026-12-31T07:17:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: eef03e9c-305d-44b5-958f-932c4160132b
    name: cancelled-overdue-1-2c51650b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: eef03e9c-305d-44b5-958f-932c4160132b
    uid: 8189c152-1c51-430c-887e-0d5b0cd8e749
  spec:
    idempotencyKey: work-item:eef03e9c-305d-44b5-958f-932c4160132b:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:eef03e9c-305d-44b5-958f-932c4160132b:status:Overdue:1:accepting","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"eef03e9c-305d-44b5-958f-932c4160132b","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"2c51650bd655bdc23f2e5a0c"}}'
      format: Webhook
    payloadDigest: sha256:2fa156bdc2ff04d12000c98b1c70d4dae1c82430fb3eef9ae6241dc6b8f4ffae
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: cancelled
      uid: eef03e9c-305d-44b5-958f-932c4160132b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: eef03e9c-305d-44b5-958f-932c4160132b
    name: cancelled-overdue-1-8beacc30
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: eef03e9c-305d-44b5-958f-932c4160132b
    uid: c959cf68-ff53-44b2-a26c-2dc6a362a881
  spec:
    idempotencyKey: work-item:eef03e9c-305d-44b5-958f-932c4160132b:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:eef03e9c-305d-44b5-958f-932c4160132b:status:Overdue:1:plain","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"eef03e9c-305d-44b5-958f-932c4160132b","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"8beacc303eb26892677388d7"}}'
      format: Webhook
    payloadDigest: sha256:43a2af458081f4267fc811342356a3f1a9aea42023631406f42ca1195c782a42
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: cancelled
      uid: eef03e9c-305d-44b5-958f-932c4160132b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-pending-cleared-deletion-cfaf3756af18-1-fe5d9834
    namespace: released
    uid: 6d9fda48-7764-4de4-8a56-e776f575e1e1
  spec:
    idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Cleared-deletion-cfaf3756af18:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:7c72a64da9048b241a588eb61850471b8b1336bc026ad643629cf2f8475d6116
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: 'dormant: resolves the incident work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    name: channels-pending-overdue-1-66a37a6f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    uid: a8f10c72-c1fc-457f-b321-5253d3a218b7
  spec:
    idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-pending","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798701286,"format":"{date_long}, {time}","fallback":"Thursday,
        31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/channels-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-pending -n released --due 2026-12-31T07:14:46Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-pending -n released --due 2026-12-31T07:14:46Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-pending -n released --due 2026-12-31T07:14:46Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Slack
    payloadDigest: sha256:361ee9dea93b2f03261181c22edffdba5423d0b59bced866bd8c9db29d96fa4a
    providerName: slack
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:45Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    name: channels-pending-overdue-1-6d01685a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    uid: f02ae1e6-99b4-4cb8-8daa-9fe05404c6e6
  spec:
    idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-pending","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-pending","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-pending","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Thursday, 31 December 2026,
        07:14 UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-pending"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-pending
        -n released --due 2026-12-31T07:14:46Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-pending
        -n released --due 2026-12-31T07:14:46Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-pending -n released --due 2026-12-31T07:14:46Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: MicrosoftTeams
    payloadDigest: sha256:bf80f40c5d04a688e60c155027a603d02e64dadf562f201127cd5f1122d976ba
    providerName: teams
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:45Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    name: channels-pending-overdue-1-a08ec972
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    uid: 0b70080a-68b9-4680-b27e-7acbdd425ca4
  spec:
    idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-pending","text":"Overdue: Do channels-pending\n\nDue:
        Thursday, 31 December 2026, 07:14 UTC\nPriority: Normal\nWork item: released/channels-pending\n\nAcknowledge:\nkubectl
        workitem ack channels-pending -n released --due 2026-12-31T07:14:46Z --for
        24h\n\nSnooze:\nkubectl workitem snooze channels-pending -n released --due
        2026-12-31T07:14:46Z --for 2h\n\nMark as done:\nkubectl workitem complete
        channels-pending -n released --due 2026-12-31T07:14:46Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-pending</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Thursday, 31 December 2026, 07:14 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-pending</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-pending -n released --due 2026-12-31T07:14:46Z --for
        24h</pre>\n<p style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-pending -n released --due 2026-12-31T07:14:46Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-pending -n released --due 2026-12-31T07:14:46Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Email
    payloadDigest: sha256:cb47a9be92e62c1ca729e9f537841ec23d6223485eeee412577e7304a5aeb847
    providerName: mail
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:45Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    name: channels-pending-overdue-1-cfaf3756
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
    uid: 00ba67ae-8983-425a-bb8c-bb100dd790e2
  spec:
    idempotencyKey: work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:79331a20-db56-4d3f-a285-7f9e384cf716:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-pending","source":"released/channels-pending","severity":"warning","timestamp":"2026-12-31T07:15:45Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-pending -n released --due 2026-12-31T07:14:46Z --for
        24h","Due":"Thursday, 31 December 2026, 07:14 UTC","Mark as done":"kubectl
        workitem complete channels-pending -n released --due 2026-12-31T07:14:46Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-pending -n released --due 2026-12-31T07:14:46Z --for
        2h","Work item":"released/channels-pending"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:bdde1964954e6eabd5b985accedfb04d3037e6a3a2ffe1dcf884fe30bfdd045f
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: channels-pending
      uid: 79331a20-db56-4d3f-a285-7f9e384cf716
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:45Z"
    guarantee: EffectivelyOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-sent-cleared-deletion-b8c5abb5eccf-1-b95454f2
    namespace: released
    uid: fda74f90-faba-40f6-ba7e-ca9652f0a815
  spec:
    idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Cleared-deletion-b8c5abb5eccf:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:d98c9f65bc20ea1aca716155c3a2ffbcafb271b834066f38d7dd7eb106d56abe
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: 'dormant: resolves the incident work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:pager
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
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    name: channels-sent-overdue-1-4f14f8e7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    uid: a91b73f5-ef88-4330-8558-3e80fe5d9197
  spec:
    idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-sent","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-sent","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-sent","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Thursday, 31 December 2026,
        07:14 UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-sent"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-sent
        -n released --due 2026-12-31T07:14:43Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-sent
        -n released --due 2026-12-31T07:14:43Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-sent -n released --due 2026-12-31T07:14:43Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: MicrosoftTeams
    payloadDigest: sha256:a995a8bfa45cdc774a8a0ba43898b1ee052946f83a3aa0326b66c9fadfc8a145
    providerName: teams
    transition: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:42Z"
    firstAttemptTime: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:42Z"
    sentTime: "2026-12-31T07:15:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    name: channels-sent-overdue-1-5835c80a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    uid: a00a2181-6fe5-41ae-bc2e-181a4e1b1a22
  spec:
    idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-sent","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-sent","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701283,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/channels-sent"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-sent -n released --due 2026-12-31T07:14:43Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-sent -n released --due 2026-12-31T07:14:43Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-sent -n released --due 2026-12-31T07:14:43Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Slack
    payloadDigest: sha256:3e83ee7cb57ef9eb12bc9a2c3682d3e64f2321dbcbb745f8dfb358ad9b2eaa4d
    providerName: slack
    transition: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: 'the receiver returned HTTP 200: ok'
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:42Z"
    firstAttemptTime: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:42Z"
    sentTime: "2026-12-31T07:15:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    name: channels-sent-overdue-1-a81c79b8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    uid: 1cb7fa53-3bcd-40a5-b30f-234777ebcfc1
  spec:
    idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-sent","text":"Overdue: Do channels-sent\n\nDue:
        Thursday, 31 December 2026, 07:14 UTC\nPriority: Normal\nWork item: released/channels-sent\n\nAcknowledge:\nkubectl
        workitem ack channels-sent -n released --due 2026-12-31T07:14:43Z --for 24h\n\nSnooze:\nkubectl
        workitem snooze channels-sent -n released --due 2026-12-31T07:14:43Z --for
        2h\n\nMark as done:\nkubectl workitem complete channels-sent -n released --due
        2026-12-31T07:14:43Z\n","html":"<!doctype html>\n<html lang=\"en\">\n<head>\n<meta
        charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<meta
        name=\"color-scheme\" content=\"light dark\">\n<title>Work item</title>\n</head>\n<body
        style=\"margin:0\">\n<div style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-sent</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Thursday, 31 December 2026, 07:14 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-sent</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-sent -n released --due 2026-12-31T07:14:43Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-sent -n released --due 2026-12-31T07:14:43Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-sent -n released --due 2026-12-31T07:14:43Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Email
    payloadDigest: sha256:aff1cc82bee13a2150e2b9c9312dc1b4a228b3e77cd2979b8f877016884f21b2
    providerName: mail
    transition: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the mail server replied 250 2.0.0 queued as 4711
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:42Z"
    firstAttemptTime: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: <work-item.91a3e48e-5a54-4601-99e6-2bc0b82107fb.status.Overdue.1.mail@example.com>
    retryStartTime: "2026-12-31T07:15:42Z"
    sentTime: "2026-12-31T07:15:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    name: channels-sent-overdue-1-b8c5abb5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
    uid: 8badbc79-01b7-47ee-b35b-7d9433a4c33b
  spec:
    idempotencyKey: work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:91a3e48e-5a54-4601-99e6-2bc0b82107fb:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-sent","source":"released/channels-sent","severity":"warning","timestamp":"2026-12-31T07:15:42Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-sent -n released --due 2026-12-31T07:14:43Z --for 24h","Due":"Thursday,
        31 December 2026, 07:14 UTC","Mark as done":"kubectl workitem complete channels-sent
        -n released --due 2026-12-31T07:14:43Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-sent -n released --due 2026-12-31T07:14:43Z --for
        2h","Work item":"released/channels-sent"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:3b9ef2c2c24dfa3dc4421a256cd044d8e1d850d0cefd1bac6938d893fd5f9ef1
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: channels-sent
      uid: 91a3e48e-5a54-4601-99e6-2bc0b82107fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:43Z"
    firstAttemptTime: "2026-12-31T07:15:42Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:43Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:43Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:42Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-31T07:15:42Z"
    sentTime: "2026-12-31T07:15:43Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1b33d111-00ed-4f9f-89b0-5ca537cbd43d
    name: cm-acknowledged-2026-12-31-e7770b62-overdue-1-ba57e675
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-acknowledged-2026-12-31-e7770b62
      uid: 1b33d111-00ed-4f9f-89b0-5ca537cbd43d
    uid: 20717514-d43b-4c5f-8e69-d343779e8a3d
  spec:
    idempotencyKey: work-item:1b33d111-00ed-4f9f-89b0-5ca537cbd43d:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1b33d111-00ed-4f9f-89b0-5ca537cbd43d:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-acknowledged-2026-12-31-e7770b62","type":"dev.workitem.overdue.v1","subject":"cm-acknowledged-2026-12-31-e7770b62","time":"2026-12-31T07:15:50Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-acknowledged-2026-12-31-e7770b62","uid":"1b33d111-00ed-4f9f-89b0-5ca537cbd43d","title":"Renew
        cm-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:50Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-acknowledged","shortID":"ba57e675bdf20f593fef9b8b"}}'
      format: Webhook
    payloadDigest: sha256:bfd8267e8950e1e934262435590a42eaa778d344c8a54af291a36923e3532710
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:50Z"
    workItemRef:
      name: cm-acknowledged-2026-12-31-e7770b62
      uid: 1b33d111-00ed-4f9f-89b0-5ca537cbd43d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:50Z"
    firstAttemptTime: "2026-12-31T07:15:50Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:50Z"
    sentTime: "2026-12-31T07:15:50Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ebf45964-d818-43fd-b12d-f14dd0a82334
    name: cm-cancelled-2026-12-31-166f5fdc-cleared-1-1-0c31a992
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2026-12-31-166f5fdc
      uid: ebf45964-d818-43fd-b12d-f14dd0a82334
    uid: 7f5b9716-239e-4775-83f7-58d2f36de68c
  spec:
    idempotencyKey: work-item:ebf45964-d818-43fd-b12d-f14dd0a82334:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ebf45964-d818-43fd-b12d-f14dd0a82334:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2026-12-31-166f5fdc","type":"dev.workitem.cleared.v1","subject":"cm-cancelled-2026-12-31-166f5fdc","time":"2026-12-31T07:15:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2026-12-31-166f5fdc","uid":"ebf45964-d818-43fd-b12d-f14dd0a82334","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:51Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:ebf45964-d818-43fd-b12d-f14dd0a82334:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-cancelled","shortID":"0c31a99227a719fd331e421d"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:e3db16065d2887f43bb64e6f06235e97622a4ef95004a72b761c5b1263532ba2
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:51Z"
    workItemRef:
      name: cm-cancelled-2026-12-31-166f5fdc
      uid: ebf45964-d818-43fd-b12d-f14dd0a82334
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:51Z"
    firstAttemptTime: "2026-12-31T07:15:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:51Z"
    sentTime: "2026-12-31T07:15:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ebf45964-d818-43fd-b12d-f14dd0a82334
    name: cm-cancelled-2026-12-31-166f5fdc-overdue-1-b8f23f2b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2026-12-31-166f5fdc
      uid: ebf45964-d818-43fd-b12d-f14dd0a82334
    uid: dceed316-a306-4db0-8b83-47f7023cf241
  spec:
    idempotencyKey: work-item:ebf45964-d818-43fd-b12d-f14dd0a82334:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ebf45964-d818-43fd-b12d-f14dd0a82334:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2026-12-31-166f5fdc","type":"dev.workitem.overdue.v1","subject":"cm-cancelled-2026-12-31-166f5fdc","time":"2026-12-31T07:15:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2026-12-31-166f5fdc","uid":"ebf45964-d818-43fd-b12d-f14dd0a82334","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:51Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-cancelled","shortID":"b8f23f2b2600c51ccd181823"}}'
      format: Webhook
    payloadDigest: sha256:670a8f1c799c2ddf84b661551146772a8d9aace022407fe5b452ec3307f6a110
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:51Z"
    workItemRef:
      name: cm-cancelled-2026-12-31-166f5fdc
      uid: ebf45964-d818-43fd-b12d-f14dd0a82334
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:51Z"
    firstAttemptTime: "2026-12-31T07:15:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:51Z"
    sentTime: "2026-12-31T07:15:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
    name: cm-completed-2026-12-31-8adf996c-cleared-1-1-cd6b3166
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2026-12-31-8adf996c
      uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
    uid: 341b6df3-bf0b-40e9-9bc9-bf90a5ad4b66
  spec:
    idempotencyKey: work-item:c0e6046c-7f4f-44b7-995d-3c14e7de9dd8:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c0e6046c-7f4f-44b7-995d-3c14e7de9dd8:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-completed-2026-12-31-8adf996c","type":"dev.workitem.cleared.v1","subject":"cm-completed-2026-12-31-8adf996c","time":"2026-12-31T07:15:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2026-12-31-8adf996c","uid":"c0e6046c-7f4f-44b7-995d-3c14e7de9dd8","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:50Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Completed","clears":["work-item:c0e6046c-7f4f-44b7-995d-3c14e7de9dd8:status:Overdue:1:tracker"],"headline":"Completed:
        Renew cm-completed","completedBy":"admin","shortID":"cd6b3166897b22328bd72485"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:b4a0c963a0b97036838c3d07a23a5809dc4afda89577f545e556721e8e1a3af9
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:51Z"
    workItemRef:
      name: cm-completed-2026-12-31-8adf996c
      uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:51Z"
    firstAttemptTime: "2026-12-31T07:15:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:51Z"
    sentTime: "2026-12-31T07:15:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
    name: cm-completed-2026-12-31-8adf996c-overdue-1-6d58ed0f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2026-12-31-8adf996c
      uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
    uid: 7e6a1f64-d539-4b02-ae14-4573ff620620
  spec:
    idempotencyKey: work-item:c0e6046c-7f4f-44b7-995d-3c14e7de9dd8:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c0e6046c-7f4f-44b7-995d-3c14e7de9dd8:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-completed-2026-12-31-8adf996c","type":"dev.workitem.overdue.v1","subject":"cm-completed-2026-12-31-8adf996c","time":"2026-12-31T07:15:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2026-12-31-8adf996c","uid":"c0e6046c-7f4f-44b7-995d-3c14e7de9dd8","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:50Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-completed","shortID":"6d58ed0f3429e15f5e6da7a6"}}'
      format: Webhook
    payloadDigest: sha256:1e198b77a5fa3285e9949beb070985044da52cf630ed72226b4e6a6f4b9f0d79
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:51Z"
    workItemRef:
      name: cm-completed-2026-12-31-8adf996c
      uid: c0e6046c-7f4f-44b7-995d-3c14e7de9dd8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:51Z"
    firstAttemptTime: "2026-12-31T07:15:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:51Z"
    sentTime: "2026-12-31T07:15:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:59Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
    name: cm-deleted-2026-12-31-35a428f7-cleared-1-1-40a4aa46
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2026-12-31-35a428f7
      uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
    uid: b39ac001-9a07-4d23-a48f-37e566e882e1
  spec:
    idempotencyKey: work-item:0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2026-12-31-35a428f7","type":"dev.workitem.cleared.v1","subject":"cm-deleted-2026-12-31-35a428f7","time":"2026-12-31T07:15:59Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2026-12-31-35a428f7","uid":"0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:54Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-deleted","shortID":"40a4aa46063e747dff90f071"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:5b0107521d8d2e763a2688e61988b072b6e229a3b0d6139a66a0f0bb61dc0c5e
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:59Z"
    workItemRef:
      name: cm-deleted-2026-12-31-35a428f7
      uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:59Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:54Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
    name: cm-deleted-2026-12-31-35a428f7-overdue-1-5d33f5d0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2026-12-31-35a428f7
      uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
    uid: 2b7683e4-d1ae-4893-a7a4-0d05edfef426
  spec:
    idempotencyKey: work-item:0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2026-12-31-35a428f7","type":"dev.workitem.overdue.v1","subject":"cm-deleted-2026-12-31-35a428f7","time":"2026-12-31T07:15:54Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2026-12-31-35a428f7","uid":"0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:54Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-deleted","shortID":"5d33f5d088465413b966ba78"}}'
      format: Webhook
    payloadDigest: sha256:4db3292ddc2e9188312ffd4d7852b69d0f581aa32a1b7d889d05521ce2146b00
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:54Z"
    workItemRef:
      name: cm-deleted-2026-12-31-35a428f7
      uid: 0bfb1dff-0683-4c6c-a7fc-271cbd2f8e9f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:54Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:54Z"
    firstAttemptTime: "2026-12-31T07:15:54Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:54Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:54Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:54Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:54Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:54Z"
    sentTime: "2026-12-31T07:15:54Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:49Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 97b8e954-8fe6-4d38-a88c-d6118d98e6a9
    name: cm-earlier-template-overdue-2026-12-31-313f59b2-overdue-1-51912ee3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-earlier-template-overdue-2026-12-31-313f59b2
      uid: 97b8e954-8fe6-4d38-a88c-d6118d98e6a9
    uid: 93400383-63a4-47d0-99d2-65d49acb33b5
  spec:
    idempotencyKey: work-item:97b8e954-8fe6-4d38-a88c-d6118d98e6a9:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:97b8e954-8fe6-4d38-a88c-d6118d98e6a9:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-earlier-template-overdue-2026-12-31-313f59b2","type":"dev.workitem.overdue.v1","subject":"cm-earlier-template-overdue-2026-12-31-313f59b2","time":"2026-12-31T07:15:49Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-earlier-template-overdue-2026-12-31-313f59b2","uid":"97b8e954-8fe6-4d38-a88c-d6118d98e6a9","title":"Renew
        cm-earlier-template-overdue","description":"","assignee":"ada","priority":"Normal","dueTime":"2026-12-31T06:15:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-earlier-template-overdue","shortID":"51912ee383a75479be328941"}}'
      format: Webhook
    payloadDigest: sha256:eaf57aac0b96d05a5f3162b802881c9aeec1e840bf210a2d9c5e92cf15683bdc
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:49Z"
    workItemRef:
      name: cm-earlier-template-overdue-2026-12-31-313f59b2
      uid: 97b8e954-8fe6-4d38-a88c-d6118d98e6a9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:49Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:49Z"
    firstAttemptTime: "2026-12-31T07:15:49Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:49Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:49Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:49Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:49Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:49Z"
    sentTime: "2026-12-31T07:15:49Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:52Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
    name: cm-moved-2026-12-31-fba5e261-cleared-1-1-17f85916
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2026-12-31-fba5e261
      uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
    uid: d45620f5-6e4e-4a56-a633-e7fd764a3ff3
  spec:
    idempotencyKey: work-item:6267e8ba-bc83-460c-8a95-232beb6c3e64:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6267e8ba-bc83-460c-8a95-232beb6c3e64:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-2026-12-31-fba5e261","type":"dev.workitem.cleared.v1","subject":"cm-moved-2026-12-31-fba5e261","time":"2026-12-31T07:15:52Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2026-12-31-fba5e261","uid":"6267e8ba-bc83-460c-8a95-232beb6c3e64","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-03-31T07:15:52Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:6267e8ba-bc83-460c-8a95-232beb6c3e64:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved","shortID":"17f85916426dec368b026421"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:543d86cba832f84ce1e6722d4d223a4245dd1fc0c74bcd2176725f8f75ddd1e3
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:52Z"
    workItemRef:
      name: cm-moved-2026-12-31-fba5e261
      uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:52Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:52Z"
    firstAttemptTime: "2026-12-31T07:15:52Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:52Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:52Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:52Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:52Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:52Z"
    sentTime: "2026-12-31T07:15:52Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
    name: cm-moved-2026-12-31-fba5e261-overdue-1-f04f0726
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2026-12-31-fba5e261
      uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
    uid: 388a861e-7abb-4611-8461-de14c83a8811
  spec:
    idempotencyKey: work-item:6267e8ba-bc83-460c-8a95-232beb6c3e64:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6267e8ba-bc83-460c-8a95-232beb6c3e64:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-2026-12-31-fba5e261","type":"dev.workitem.overdue.v1","subject":"cm-moved-2026-12-31-fba5e261","time":"2026-12-31T07:15:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2026-12-31-fba5e261","uid":"6267e8ba-bc83-460c-8a95-232beb6c3e64","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:51Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved","shortID":"f04f07262fbc746fbdf68d92"}}'
      format: Webhook
    payloadDigest: sha256:f2a26ae4a8f92fd103fb19e3a0d2a2cafa92b972b0dc4b7e2021bd8bad56d072
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:51Z"
    workItemRef:
      name: cm-moved-2026-12-31-fba5e261
      uid: 6267e8ba-bc83-460c-8a95-232beb6c3e64
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:51Z"
    firstAttemptTime: "2026-12-31T07:15:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:51Z"
    sentTime: "2026-12-31T07:15:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:52Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
    name: cm-moved-completed-2026-12-31-e3483b8f-cleared-1-1-007acacc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2026-12-31-e3483b8f
      uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
    uid: af3e864d-3510-4d32-a042-dcffd6cde92d
  spec:
    idempotencyKey: work-item:c6a4a36f-69a6-4484-a0eb-4ff79101d94b:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c6a4a36f-69a6-4484-a0eb-4ff79101d94b:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2026-12-31-e3483b8f","type":"dev.workitem.cleared.v1","subject":"cm-moved-completed-2026-12-31-e3483b8f","time":"2026-12-31T07:15:52Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2026-12-31-e3483b8f","uid":"c6a4a36f-69a6-4484-a0eb-4ff79101d94b","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-03-31T07:15:52Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:c6a4a36f-69a6-4484-a0eb-4ff79101d94b:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved-completed","shortID":"007acacc4043b0c0d59a24b6"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:32cdaaf5ff3b2988415a18ed9660bcdca31e55121aab785e32ccc767631d8399
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:52Z"
    workItemRef:
      name: cm-moved-completed-2026-12-31-e3483b8f
      uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:52Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:52Z"
    firstAttemptTime: "2026-12-31T07:15:52Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:52Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:52Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:52Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:52Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:52Z"
    sentTime: "2026-12-31T07:15:52Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:52Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
    name: cm-moved-completed-2026-12-31-e3483b8f-overdue-1-ac29e2fc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2026-12-31-e3483b8f
      uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
    uid: 4a80b858-4360-43f2-9e2a-989d8116d668
  spec:
    idempotencyKey: work-item:c6a4a36f-69a6-4484-a0eb-4ff79101d94b:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c6a4a36f-69a6-4484-a0eb-4ff79101d94b:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2026-12-31-e3483b8f","type":"dev.workitem.overdue.v1","subject":"cm-moved-completed-2026-12-31-e3483b8f","time":"2026-12-31T07:15:52Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2026-12-31-e3483b8f","uid":"c6a4a36f-69a6-4484-a0eb-4ff79101d94b","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:52Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved-completed","shortID":"ac29e2fc41a320dc55ad7441"}}'
      format: Webhook
    payloadDigest: sha256:04306473a91cb9a16a2004e4a54bd59d97ce227cc33579d042519c7e4e15e035
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:52Z"
    workItemRef:
      name: cm-moved-completed-2026-12-31-e3483b8f
      uid: c6a4a36f-69a6-4484-a0eb-4ff79101d94b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:52Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:52Z"
    firstAttemptTime: "2026-12-31T07:15:52Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:52Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:52Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:52Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:52Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:52Z"
    sentTime: "2026-12-31T07:15:52Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4a3c5689-d8bf-474f-87c6-ba6777f9c20d
    name: cm-overdue-2026-12-31-64851ecf-overdue-1-17be5880
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-overdue-2026-12-31-64851ecf
      uid: 4a3c5689-d8bf-474f-87c6-ba6777f9c20d
    uid: adf17de5-6d6f-4125-8841-9948f1565e13
  spec:
    idempotencyKey: work-item:4a3c5689-d8bf-474f-87c6-ba6777f9c20d:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4a3c5689-d8bf-474f-87c6-ba6777f9c20d:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-overdue-2026-12-31-64851ecf","type":"dev.workitem.overdue.v1","subject":"cm-overdue-2026-12-31-64851ecf","time":"2026-12-31T07:15:50Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-overdue-2026-12-31-64851ecf","uid":"4a3c5689-d8bf-474f-87c6-ba6777f9c20d","title":"Renew
        cm-overdue","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-overdue","shortID":"17be5880964723adc2914be5"}}'
      format: Webhook
    payloadDigest: sha256:74055a1a43429d75bc7fd06a41e1923a56dcd9cf0cbeb93f80fdc1c9766ce296
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:50Z"
    workItemRef:
      name: cm-overdue-2026-12-31-64851ecf
      uid: 4a3c5689-d8bf-474f-87c6-ba6777f9c20d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:50Z"
    firstAttemptTime: "2026-12-31T07:15:50Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:50Z"
    sentTime: "2026-12-31T07:15:50Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e8fb8a0f-ade5-4fd8-8502-3626a854d54d
    name: cm-reassigned-2026-12-31-818db66e-overdue-1-71db768e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reassigned-2026-12-31-818db66e
      uid: e8fb8a0f-ade5-4fd8-8502-3626a854d54d
    uid: ee4d98fe-e863-4359-b150-ce98e9d0cddd
  spec:
    idempotencyKey: work-item:e8fb8a0f-ade5-4fd8-8502-3626a854d54d:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e8fb8a0f-ade5-4fd8-8502-3626a854d54d:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-reassigned-2026-12-31-818db66e","type":"dev.workitem.overdue.v1","subject":"cm-reassigned-2026-12-31-818db66e","time":"2026-12-31T07:15:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reassigned-2026-12-31-818db66e","uid":"e8fb8a0f-ade5-4fd8-8502-3626a854d54d","title":"Renew
        cm-reassigned","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:51Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-reassigned","shortID":"71db768ee8e6b6554931a81d"}}'
      format: Webhook
    payloadDigest: sha256:2998e000ef76a3a7c81dfd8d5b05efdbc175ea24b32b66bfb84b494540a42792
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:51Z"
    workItemRef:
      name: cm-reassigned-2026-12-31-818db66e
      uid: e8fb8a0f-ade5-4fd8-8502-3626a854d54d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:51Z"
    firstAttemptTime: "2026-12-31T07:15:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:51Z"
    sentTime: "2026-12-31T07:15:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0d984525-195d-4510-94fd-36de72627a4e
    name: cm-reminded-2027-01-03-0ac5c994-reminder-604800-1798934400-1-868110ee
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reminded-2027-01-03-0ac5c994
      uid: 0d984525-195d-4510-94fd-36de72627a4e
    uid: 95615e92-92d1-4e88-bcf3-d2a2c55ccdb6
  spec:
    idempotencyKey: work-item:0d984525-195d-4510-94fd-36de72627a4e:status:Reminder-604800-1798934400:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0d984525-195d-4510-94fd-36de72627a4e:status:Reminder-604800-1798934400:1:tracker","source":"/namespaces/released/workitems/cm-reminded-2027-01-03-0ac5c994","type":"dev.workitem.reminder.v1","subject":"cm-reminded-2027-01-03-0ac5c994","time":"2026-12-31T07:15:50Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reminded-2027-01-03-0ac5c994","uid":"0d984525-195d-4510-94fd-36de72627a4e","title":"Renew
        cm-reminded","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-03T00:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        3 January 2027, 00:00 UTC: Renew cm-reminded","shortID":"868110ee68c1e6c81a94b62f"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:929ea94449b682085926d339b522fe50d03323729fa5f733f0fe41d7b9f4e61d
    providerName: tracker
    transition: Reminder
    transitionTime: "2026-12-31T07:15:50Z"
    workItemRef:
      name: cm-reminded-2027-01-03-0ac5c994
      uid: 0d984525-195d-4510-94fd-36de72627a4e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:50Z"
    firstAttemptTime: "2026-12-31T07:15:50Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:50Z"
    sentTime: "2026-12-31T07:15:50Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
    name: cm-snoozed-2026-12-31-04574f77-cleared-1-1-2adc41bf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2026-12-31-04574f77
      uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
    uid: 77a5738a-6cbb-4fa1-9d0c-9e8976ababcc
  spec:
    idempotencyKey: work-item:6baafaa8-704d-41f4-83aa-65b24ecf44f9:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6baafaa8-704d-41f4-83aa-65b24ecf44f9:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2026-12-31-04574f77","type":"dev.workitem.cleared.v1","subject":"cm-snoozed-2026-12-31-04574f77","time":"2026-12-31T07:15:50Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2026-12-31-04574f77","uid":"6baafaa8-704d-41f4-83aa-65b24ecf44f9","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:50Z","snoozedUntil":"2027-01-01T07:15:50Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Snoozed","clears":["work-item:6baafaa8-704d-41f4-83aa-65b24ecf44f9:status:Overdue:1:tracker"],"headline":"Snoozed:
        Renew cm-snoozed","shortID":"2adc41bf46193f15609f9f4c"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:3131adefca1d94d81ef6d5d3172701e72aebed10c2507237016991248ac46d78
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:50Z"
    workItemRef:
      name: cm-snoozed-2026-12-31-04574f77
      uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:51Z"
    firstAttemptTime: "2026-12-31T07:15:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:51Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:51Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:51Z"
    sentTime: "2026-12-31T07:15:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:50Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
    name: cm-snoozed-2026-12-31-04574f77-overdue-1-60f93f15
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2026-12-31-04574f77
      uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
    uid: a416f2ae-872f-4e3d-bb56-09d7a84ae126
  spec:
    idempotencyKey: work-item:6baafaa8-704d-41f4-83aa-65b24ecf44f9:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6baafaa8-704d-41f4-83aa-65b24ecf44f9:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2026-12-31-04574f77","type":"dev.workitem.overdue.v1","subject":"cm-snoozed-2026-12-31-04574f77","time":"2026-12-31T07:15:50Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2026-12-31-04574f77","uid":"6baafaa8-704d-41f4-83aa-65b24ecf44f9","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:50Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-snoozed","shortID":"60f93f152d38530da4bab358"}}'
      format: Webhook
    payloadDigest: sha256:ae3497cde3b12f698ee35a46c8a1e3484e44663e1aa38f137391bcb8d85eecaa
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:50Z"
    workItemRef:
      name: cm-snoozed-2026-12-31-04574f77
      uid: 6baafaa8-704d-41f4-83aa-65b24ecf44f9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:50Z"
    firstAttemptTime: "2026-12-31T07:15:50Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:50Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:50Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:50Z"
    sentTime: "2026-12-31T07:15:50Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:54Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
    name: cm-withdrawn-2026-12-31-68f2124b-cleared-1-1-400ddca6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2026-12-31-68f2124b
      uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
    uid: 80ed4995-84ff-45a8-b154-22f09f091826
  spec:
    idempotencyKey: work-item:62ed4673-ddfe-4ba2-8235-55cc841b18e3:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:62ed4673-ddfe-4ba2-8235-55cc841b18e3:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2026-12-31-68f2124b","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-2026-12-31-68f2124b","time":"2026-12-31T07:15:54Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2026-12-31-68f2124b","uid":"62ed4673-ddfe-4ba2-8235-55cc841b18e3","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:53Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:62ed4673-ddfe-4ba2-8235-55cc841b18e3:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn","shortID":"400ddca63b4112d3021bfa74"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:7afbe697ee4b6c0475250b6696759f1a648b2cd9ee403845de60b8f10f07e474
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:54Z"
    workItemRef:
      name: cm-withdrawn-2026-12-31-68f2124b
      uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:54Z"
      message: the receiver returned HTTP 400; a replay sends the same 799 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2026-12-31-68f2124b-cleared-1-1-400ddca6`
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: the receiver returned HTTP 400; a replay sends the same 799 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2026-12-31-68f2124b-cleared-1-1-400ddca6`
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2026-12-31T07:15:59Z"
    firstAttemptTime: "2026-12-31T07:15:54Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:54Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:15:54Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:54Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:15:54Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2026-12-31T07:15:54Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:53Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
    name: cm-withdrawn-2026-12-31-68f2124b-overdue-1-a560c800
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2026-12-31-68f2124b
      uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
    uid: 5e3c2d1a-a17a-4ba7-a6f6-7cf783e1517e
  spec:
    idempotencyKey: work-item:62ed4673-ddfe-4ba2-8235-55cc841b18e3:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:62ed4673-ddfe-4ba2-8235-55cc841b18e3:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2026-12-31-68f2124b","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-2026-12-31-68f2124b","time":"2026-12-31T07:15:53Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2026-12-31-68f2124b","uid":"62ed4673-ddfe-4ba2-8235-55cc841b18e3","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:53Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn","shortID":"a560c80094be8a7303641d4b"}}'
      format: Webhook
    payloadDigest: sha256:2b3df5c124ec989f5ce7bf72ad7c1da67fa1cc57a598e70eed9fed13a92636fa
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:53Z"
    workItemRef:
      name: cm-withdrawn-2026-12-31-68f2124b
      uid: 62ed4673-ddfe-4ba2-8235-55cc841b18e3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:53Z"
    firstAttemptTime: "2026-12-31T07:15:53Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:53Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:53Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:53Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:53Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:53Z"
    sentTime: "2026-12-31T07:15:53Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:53Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
    name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-cleared-1-1-5fa3f4c2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82
      uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
    uid: 14a8d132-52ee-489b-bce3-14ebfd41b5a2
  spec:
    idempotencyKey: work-item:2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2026-12-31-a23f7a82","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-acknowledged-2026-12-31-a23f7a82","time":"2026-12-31T07:15:53Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2026-12-31-a23f7a82","uid":"2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:53Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn-acknowledged","shortID":"5fa3f4c2a6c8d5242dff5458"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:649a8baf975b6756e5435a4b7aeca9198a207289b809ae843ed7daec6f8e8e5c
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-31T07:15:53Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82
      uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:53Z"
    firstAttemptTime: "2026-12-31T07:15:53Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:53Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:53Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:53Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:53Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:53Z"
    sentTime: "2026-12-31T07:15:53Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:53Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
    name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82-overdue-1-4bd62cb0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82
      uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
    uid: c0a96788-faaf-467a-a240-b3d9820b27ed
  spec:
    idempotencyKey: work-item:2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2026-12-31-a23f7a82","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-acknowledged-2026-12-31-a23f7a82","time":"2026-12-31T07:15:53Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2026-12-31-a23f7a82","uid":"2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-31T06:15:53Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn-acknowledged","shortID":"4bd62cb0cc25511ab7a9606b"}}'
      format: Webhook
    payloadDigest: sha256:a70875935cfb01a50ab313db52216ccda06729b052baadeec295b6f33e277218
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-31T07:15:53Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2026-12-31-a23f7a82
      uid: 2cbe23d4-d5a8-4ac5-a94a-6ba10b7d59e8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:53Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:53Z"
    firstAttemptTime: "2026-12-31T07:15:53Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:53Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:53Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:53Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:53Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:53Z"
    sentTime: "2026-12-31T07:15:53Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6121cc30-f669-4568-ba34-103c567506bc
    name: completed-overdue-1-0c07d716
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 6121cc30-f669-4568-ba34-103c567506bc
    uid: 93dd5830-c444-460d-9e68-ed54dbf97c66
  spec:
    idempotencyKey: work-item:6121cc30-f669-4568-ba34-103c567506bc:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6121cc30-f669-4568-ba34-103c567506bc:status:Overdue:1:accepting","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"6121cc30-f669-4568-ba34-103c567506bc","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"0c07d716fe2fde2a63652b5d"}}'
      format: Webhook
    payloadDigest: sha256:b51ed64c8b981329a8df5b23e8d577f58f8876bd6df103ae19bf0778147f9298
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: completed
      uid: 6121cc30-f669-4568-ba34-103c567506bc
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6121cc30-f669-4568-ba34-103c567506bc
    name: completed-overdue-1-ecf6de18
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 6121cc30-f669-4568-ba34-103c567506bc
    uid: a3dfdbc4-527b-4704-87a8-8c6f52756ac1
  spec:
    idempotencyKey: work-item:6121cc30-f669-4568-ba34-103c567506bc:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6121cc30-f669-4568-ba34-103c567506bc:status:Overdue:1:plain","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"6121cc30-f669-4568-ba34-103c567506bc","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"ecf6de18b906b07d26e6f7cf"}}'
      format: Webhook
    payloadDigest: sha256:53914c5e2cb3272db3f646178286d4c9efc243d49229debc1c96185f42ff6719
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: completed
      uid: 6121cc30-f669-4568-ba34-103c567506bc
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ee751de4-d483-45ed-9f21-962d312bd4a1
    name: completed-unheard-overdue-1-d1544e56
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed-unheard
      uid: ee751de4-d483-45ed-9f21-962d312bd4a1
    uid: 047e6b69-56a6-4efe-96e8-8d32b221958d
  spec:
    idempotencyKey: work-item:ee751de4-d483-45ed-9f21-962d312bd4a1:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ee751de4-d483-45ed-9f21-962d312bd4a1:status:Overdue:1:suspended","source":"/namespaces/released/workitems/completed-unheard","type":"dev.workitem.overdue.v1","subject":"completed-unheard","time":"2026-12-31T07:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed-unheard","uid":"ee751de4-d483-45ed-9f21-962d312bd4a1","title":"Do
        completed-unheard","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed-unheard","shortID":"d1544e567f950c6110715079"}}'
      format: Webhook
    payloadDigest: sha256:336cd889cdb57c1625a5ebaea126c3e10e7fc99075a2676fef3e42b3fcdc0222
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    workItemRef:
      name: completed-unheard
      uid: ee751de4-d483-45ed-9f21-962d312bd4a1
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the WorkItem was completed
      observedGeneration: 1
      reason: WorkItemCompleted
      status: "False"
      type: Delivered
    finishedTime: "2026-12-31T07:17:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Superseded
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9ba84bc7-07f6-47dd-8198-badfb871b376
    name: digest-pending-20261231t0717-overdue-1-1884996f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-pending-20261231t0717
      uid: 9ba84bc7-07f6-47dd-8198-badfb871b376
    uid: 46eaa1e6-8705-43e6-8ebb-cee2ff0474c4
  spec:
    idempotencyKey: work-item:9ba84bc7-07f6-47dd-8198-badfb871b376:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9ba84bc7-07f6-47dd-8198-badfb871b376:status:Overdue:1:suspended","source":"/namespaces/released/workitems/digest-pending-20261231t0717","type":"dev.workitem.overdue.v1","subject":"digest-pending-20261231t0717","time":"2026-12-31T07:17:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-pending-20261231t0717","uid":"9ba84bc7-07f6-47dd-8198-badfb871b376","title":"Review
        access: 37 overdue, 11 due within 7 days, 2 snoozed","description":"Overdue
        (37)\n• Renew cm-overdue (High, due Thu 31 Dec 06:15, ada)\n• Renew cm-acknowledged
        (High, due Thu 31 Dec 06:15, ada, acknowledged)\n• Renew cm-reassigned (High,
        due Thu 31 Dec 06:15, bob)\n• Imported overdue (due 31 Jan 2020 08:00, bob)\n•
        Do renewed-overridden-overdue (renewed-overridden-overdue, due Mon 28 Dec
        08:15)\n• Do repeated (repeated, due Wed 30 Dec 07:15)\n• Renew cm-earlier-template-overdue
        (due Thu 31 Dec 06:15, ada)\n• Do restored-acknowledged (restored-acknowledged,
        due Thu 31 Dec 07:14, acknowledged)\n• Do restored-incident (restored-incident,
        due Thu 31 Dec 07:14)\n• Do restored-last (restored-last, due Thu 31 Dec 07:14)\n•
        Do escalated (escalated, due Thu 31 Dec 07:14)\n• Do overdue (overdue, due
        Thu 31 Dec 07:14)\n• Do restored-held (restored-held, due Thu 31 Dec 07:14)\n•
        Do restored-pending (restored-pending, due Thu 31 Dec 07:14)\n• Do unheard
        (unheard, due Thu 31 Dec 07:14)\n• Do plugin-ack-expired (plugin-ack-expired,
        due Thu 31 Dec 07:14)\n• Do plugin-acknowledged (plugin-acknowledged, due
        Thu 31 Dec 07:14, acknowledged)\n• tracked-open (tracked-open, due Thu 31
        Dec 07:14)\n• tracked-acknowledged (tracked-acknowledged, due Thu 31 Dec 07:14,
        acknowledged)\n• Do channels-sent (channels-sent, due Thu 31 Dec 07:14)\n•
        tracked-held (tracked-held, due Thu 31 Dec 07:14)\n• tracked-pending (tracked-pending,
        due Thu 31 Dec 07:14)\n• Do incident-acknowledged (incident-acknowledged,
        due Thu 31 Dec 07:14, acknowledged)\n• Do channels-pending (channels-pending,
        due Thu 31 Dec 07:14)\n• Do grouping-0 (grouping-0, due Thu 31 Dec 07:14)\n•
        Do grouping-1 (grouping-1, due Thu 31 Dec 07:14)\n• Do grouping-2 (grouping-2,
        due Thu 31 Dec 07:14)\n• Do grouping-3 (grouping-3, due Thu 31 Dec 07:14)\n•
        Do grouping-4 (grouping-4, due Thu 31 Dec 07:14)\n• Do grouping-5 (grouping-5,
        due Thu 31 Dec 07:14)\n• Do grouping-6 (grouping-6, due Thu 31 Dec 07:14)\n•
        Do grouping-7 (grouping-7, due Thu 31 Dec 07:14)\n• Do grouping-8 (grouping-8,
        due Thu 31 Dec 07:14)\n• Do grouping-9 (grouping-9, due Thu 31 Dec 07:14)\n•
        Review access (due Thu 31 Dec 07:15)\n• Do snoozed-twice (snoozed-twice, due
        Thu 31 Dec 07:15)\n• Do rescheduled-overdue (rescheduled-overdue, due Thu
        31 Dec 07:15)\n\nDue within 7 days (11)\n• Renew cm-reminded (High, due 3
        Jan 2027 00:00, ada)\n• Do open (open, due Thu 31 Dec 08:15)\n• Do snoozed
        (snoozed, due Thu 31 Dec 08:15)\n• Do reopened (reopened, due Thu 31 Dec 08:15)\n•
        Do reminded (reminded, due 2 Jan 2027 07:15)\n• Do plugin-reopened (plugin-reopened,
        due 2 Jan 2027 07:15, bob)\n• Do rescheduled-reminded (rescheduled-reminded,
        due 3 Jan 2027 07:15)\n• Review access (open, due 3 Jan 2027 08:00, ada)\n•
        Review access (due 3 Jan 2027 09:00, scheduled)\n• Review access (due 3 Jan
        2027 09:00)\n• Review access (due 3 Jan 2027 09:00, scheduled)\n\nSnoozed
        (2)\n• Renew cm-snoozed (High, due Thu 31 Dec 06:15, ada, snoozed until 1
        Jan 2027 07:15)\n• Do plugin-snoozed (plugin-snoozed, due Thu 31 Dec 07:14,
        snoozed until 1 Jan 2027 07:15)\n\nSome work of 1 schedule is missing (schedule
        released/invalid: timeZone \"Europe/Nowhere\" is unknown: use an IANA name
        such as Europe/Berlin or UTC).\n\nAs of Thu 31 Dec 2026 07:17 (UTC).","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:17:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 37 overdue, 11 due within 7 days, 2 snoozed","digest":true,"shortID":"1884996fbf73b157ac1de8e2"}}'
      format: Webhook
    payloadDigest: sha256:6be42c15eef80868ff468664ba1afa3b3152d1321fba89e0c3105ddc193a2cdf
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-31T07:17:00Z"
    workItemRef:
      name: digest-pending-20261231t0717
      uid: 9ba84bc7-07f6-47dd-8198-badfb871b376
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:17:00Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a02b5107-1c13-4e71-a005-6e428ff021d7
    name: digest-sent-20261231t0717-overdue-1-d0c598f4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-sent-20261231t0717
      uid: a02b5107-1c13-4e71-a005-6e428ff021d7
    uid: 8afa4a9f-f3f2-4f3e-b554-e5ca04269d5f
  spec:
    idempotencyKey: work-item:a02b5107-1c13-4e71-a005-6e428ff021d7:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a02b5107-1c13-4e71-a005-6e428ff021d7:status:Overdue:1:plain","source":"/namespaces/released/workitems/digest-sent-20261231t0717","type":"dev.workitem.overdue.v1","subject":"digest-sent-20261231t0717","time":"2026-12-31T07:17:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-sent-20261231t0717","uid":"a02b5107-1c13-4e71-a005-6e428ff021d7","title":"Review
        access: 37 overdue, 11 due within 7 days, 2 snoozed","description":"Overdue
        (37)\n• Renew cm-overdue (High, due Thu 31 Dec 06:15, ada)\n• Renew cm-acknowledged
        (High, due Thu 31 Dec 06:15, ada, acknowledged)\n• Renew cm-reassigned (High,
        due Thu 31 Dec 06:15, bob)\n• Imported overdue (due 31 Jan 2020 08:00, bob)\n•
        Do renewed-overridden-overdue (renewed-overridden-overdue, due Mon 28 Dec
        08:15)\n• Do repeated (repeated, due Wed 30 Dec 07:15)\n• Renew cm-earlier-template-overdue
        (due Thu 31 Dec 06:15, ada)\n• Do restored-acknowledged (restored-acknowledged,
        due Thu 31 Dec 07:14, acknowledged)\n• Do restored-incident (restored-incident,
        due Thu 31 Dec 07:14)\n• Do restored-last (restored-last, due Thu 31 Dec 07:14)\n•
        Do escalated (escalated, due Thu 31 Dec 07:14)\n• Do overdue (overdue, due
        Thu 31 Dec 07:14)\n• Do restored-held (restored-held, due Thu 31 Dec 07:14)\n•
        Do restored-pending (restored-pending, due Thu 31 Dec 07:14)\n• Do unheard
        (unheard, due Thu 31 Dec 07:14)\n• Do plugin-ack-expired (plugin-ack-expired,
        due Thu 31 Dec 07:14)\n• Do plugin-acknowledged (plugin-acknowledged, due
        Thu 31 Dec 07:14, acknowledged)\n• tracked-open (tracked-open, due Thu 31
        Dec 07:14)\n• tracked-acknowledged (tracked-acknowledged, due Thu 31 Dec 07:14,
        acknowledged)\n• Do channels-sent (channels-sent, due Thu 31 Dec 07:14)\n•
        tracked-held (tracked-held, due Thu 31 Dec 07:14)\n• tracked-pending (tracked-pending,
        due Thu 31 Dec 07:14)\n• Do incident-acknowledged (incident-acknowledged,
        due Thu 31 Dec 07:14, acknowledged)\n• Do channels-pending (channels-pending,
        due Thu 31 Dec 07:14)\n• Do grouping-0 (grouping-0, due Thu 31 Dec 07:14)\n•
        Do grouping-1 (grouping-1, due Thu 31 Dec 07:14)\n• Do grouping-2 (grouping-2,
        due Thu 31 Dec 07:14)\n• Do grouping-3 (grouping-3, due Thu 31 Dec 07:14)\n•
        Do grouping-4 (grouping-4, due Thu 31 Dec 07:14)\n• Do grouping-5 (grouping-5,
        due Thu 31 Dec 07:14)\n• Do grouping-6 (grouping-6, due Thu 31 Dec 07:14)\n•
        Do grouping-7 (grouping-7, due Thu 31 Dec 07:14)\n• Do grouping-8 (grouping-8,
        due Thu 31 Dec 07:14)\n• Do grouping-9 (grouping-9, due Thu 31 Dec 07:14)\n•
        Review access (due Thu 31 Dec 07:15)\n• Do snoozed-twice (snoozed-twice, due
        Thu 31 Dec 07:15)\n• Do rescheduled-overdue (rescheduled-overdue, due Thu
        31 Dec 07:15)\n\nDue within 7 days (11)\n• Renew cm-reminded (High, due 3
        Jan 2027 00:00, ada)\n• Do open (open, due Thu 31 Dec 08:15)\n• Do snoozed
        (snoozed, due Thu 31 Dec 08:15)\n• Do reopened (reopened, due Thu 31 Dec 08:15)\n•
        Do reminded (reminded, due 2 Jan 2027 07:15)\n• Do plugin-reopened (plugin-reopened,
        due 2 Jan 2027 07:15, bob)\n• Do rescheduled-reminded (rescheduled-reminded,
        due 3 Jan 2027 07:15)\n• Review access (open, due 3 Jan 2027 08:00, ada)\n•
        Review access (due 3 Jan 2027 09:00, scheduled)\n• Review access (due 3 Jan
        2027 09:00)\n• Review access (due 3 Jan 2027 09:00, scheduled)\n\nSnoozed
        (2)\n• Renew cm-snoozed (High, due Thu 31 Dec 06:15, ada, snoozed until 1
        Jan 2027 07:15)\n• Do plugin-snoozed (plugin-snoozed, due Thu 31 Dec 07:14,
        snoozed until 1 Jan 2027 07:15)\n\nSome work of 1 schedule is missing (schedule
        released/invalid: timeZone \"Europe/Nowhere\" is unknown: use an IANA name
        such as Europe/Berlin or UTC).\n\nAs of Thu 31 Dec 2026 07:17 (UTC).","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:17:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 37 overdue, 11 due within 7 days, 2 snoozed","digest":true,"shortID":"d0c598f47544e56ddb662ff3"}}'
      format: Webhook
    payloadDigest: sha256:241fd76c1d351c9a201bc66a6bb5f5a214237e39372fe239c52d8e0f42d18ef8
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:17:00Z"
    workItemRef:
      name: digest-sent-20261231t0717
      uid: a02b5107-1c13-4e71-a005-6e428ff021d7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:17:00Z"
    firstAttemptTime: "2026-12-31T07:17:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:00Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:17:00Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:00Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:17:00Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:17:00Z"
    sentTime: "2026-12-31T07:17:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 60e62382-63e5-4582-8f24-7d1fc848526f
    name: escalated-escalated-1-1-5883e402
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 60e62382-63e5-4582-8f24-7d1fc848526f
    uid: bfa67e7f-8fff-410d-8e7e-e47dc54e83e9
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.escalated.v1","subject":"escalated","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"60e62382-63e5-4582-8f24-7d1fc848526f","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, overdue: Do escalated","shortID":"5883e40257c80c6d119abd9e"}}'
      format: Webhook
    payloadDigest: sha256:c8de364ee167299926373ee1ffbe0e38e6dc9e391fdcd93745ecc5f497b1a15c
    providerName: plain
    transition: Escalated
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: escalated
      uid: 60e62382-63e5-4582-8f24-7d1fc848526f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 60e62382-63e5-4582-8f24-7d1fc848526f
    name: escalated-overdue-1-20dc06f0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 60e62382-63e5-4582-8f24-7d1fc848526f
    uid: 324a91ef-ebd4-4fa8-90ce-2ff7bb27a8f6
  spec:
    idempotencyKey: work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Overdue:1:accepting","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"60e62382-63e5-4582-8f24-7d1fc848526f","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"20dc06f0bb9bec32070faf3e"}}'
      format: Webhook
    payloadDigest: sha256:9d2156c389197c97aed7cbe1e1839ddce9a92eff8bea78707d807d85948f2dee
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: escalated
      uid: 60e62382-63e5-4582-8f24-7d1fc848526f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 60e62382-63e5-4582-8f24-7d1fc848526f
    name: escalated-overdue-1-a9021171
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 60e62382-63e5-4582-8f24-7d1fc848526f
    uid: 8a304585-d88e-4ed3-8c23-d9540df13db8
  spec:
    idempotencyKey: work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:60e62382-63e5-4582-8f24-7d1fc848526f:status:Overdue:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"60e62382-63e5-4582-8f24-7d1fc848526f","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"a9021171aadc81c144b2cc1e"}}'
      format: Webhook
    payloadDigest: sha256:41fd9da6a889c2c47b9662a2e468e2c1b81b79f65c6b8962b5dc040329f005fd
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: escalated
      uid: 60e62382-63e5-4582-8f24-7d1fc848526f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0ab66682-d4e6-4589-8f25-4603721b971d
    name: grouping-0-overdue-1-9950dc55
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-0
      uid: 0ab66682-d4e6-4589-8f25-4603721b971d
    uid: b10a370b-9692-4fad-8af1-0301877e7cae
  spec:
    idempotencyKey: work-item:0ab66682-d4e6-4589-8f25-4603721b971d:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-0","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-0","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701286,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-0"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-0 -n released --due 2026-12-31T07:14:46Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-0 -n released --due 2026-12-31T07:14:46Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-0 -n released --due 2026-12-31T07:14:46Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-0'
      format: Slack
    payloadDigest: sha256:61c85fa8c2252ddfd20205df297d3ae44f310910d7a9886de95447e7e6ab8a85
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: grouping-0
      uid: 0ab66682-d4e6-4589-8f25-4603721b971d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:47Z"
    firstAttemptTime: "2026-12-31T07:15:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:47Z"
    sentTime: "2026-12-31T07:15:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a1a9abb4-60c5-425e-a10e-89fe05d8f961
    name: grouping-1-overdue-1-13fffcd5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-1
      uid: a1a9abb4-60c5-425e-a10e-89fe05d8f961
    uid: 6dd03bb0-a40c-43a9-acd9-7b6c8088a503
  spec:
    idempotencyKey: work-item:a1a9abb4-60c5-425e-a10e-89fe05d8f961:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-1","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-1","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701286,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-1"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-1 -n released --due 2026-12-31T07:14:46Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-1 -n released --due 2026-12-31T07:14:46Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-1 -n released --due 2026-12-31T07:14:46Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-1'
      format: Slack
    payloadDigest: sha256:c881992350092d8e7b84bf53842cd113d19ea7773914f2ec5c6df58d63bcc6c8
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: grouping-1
      uid: a1a9abb4-60c5-425e-a10e-89fe05d8f961
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:47Z"
    firstAttemptTime: "2026-12-31T07:15:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:47Z"
    sentTime: "2026-12-31T07:15:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 52b9388b-b6a5-40ac-bc1a-9422f510af6b
    name: grouping-2-overdue-1-40cca66c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-2
      uid: 52b9388b-b6a5-40ac-bc1a-9422f510af6b
    uid: b3a10ae0-5a4b-4f89-9b5d-c34cb4fb18e8
  spec:
    idempotencyKey: work-item:52b9388b-b6a5-40ac-bc1a-9422f510af6b:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-2","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-2","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701286,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-2"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-2 -n released --due 2026-12-31T07:14:46Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-2 -n released --due 2026-12-31T07:14:46Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-2 -n released --due 2026-12-31T07:14:46Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-2'
      format: Slack
    payloadDigest: sha256:2e808aa837277b3dfe1e54da115e4a5dd794174deaf1f085a781403b783937c8
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: grouping-2
      uid: 52b9388b-b6a5-40ac-bc1a-9422f510af6b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:47Z"
    firstAttemptTime: "2026-12-31T07:15:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:47Z"
    sentTime: "2026-12-31T07:15:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:45Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ffb95684-7301-4522-8c09-6c8495456890
    name: grouping-3-overdue-1-a73475c7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-3
      uid: ffb95684-7301-4522-8c09-6c8495456890
    uid: f7690fdc-865e-43d4-aa9d-cc309ab0b23c
  spec:
    idempotencyKey: work-item:ffb95684-7301-4522-8c09-6c8495456890:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-3","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-3","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701286,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-3"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-3 -n released --due 2026-12-31T07:14:46Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-3 -n released --due 2026-12-31T07:14:46Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-3 -n released --due 2026-12-31T07:14:46Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-3'
      format: Slack
    payloadDigest: sha256:0687892665ef09f600310a32c9fa3c66177e8674bfb7f2e4842a6550caa6bf66
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: grouping-3
      uid: ffb95684-7301-4522-8c09-6c8495456890
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:47Z"
    firstAttemptTime: "2026-12-31T07:15:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:47Z"
    sentTime: "2026-12-31T07:15:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:46Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b4c421a0-ec94-43c9-ae5e-e87df3c15657
    name: grouping-4-overdue-1-df765bbd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-4
      uid: b4c421a0-ec94-43c9-ae5e-e87df3c15657
    uid: 15d55111-03b7-4e40-a20b-505d559bb8d3
  spec:
    idempotencyKey: work-item:b4c421a0-ec94-43c9-ae5e-e87df3c15657:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-4","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-4","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701286,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-4"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-4 -n released --due 2026-12-31T07:14:46Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-4 -n released --due 2026-12-31T07:14:46Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-4 -n released --due 2026-12-31T07:14:46Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-4'
      format: Slack
    payloadDigest: sha256:9686f90a557ad83677b22615d4f8bc9ce85004ead08d1a5c178b263766218a45
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:45Z"
    workItemRef:
      name: grouping-4
      uid: b4c421a0-ec94-43c9-ae5e-e87df3c15657
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:47Z"
    firstAttemptTime: "2026-12-31T07:15:47Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:47Z"
      group: 29af4fb9dcbe9ee3c2a97e8f
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:47Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:47Z"
    sentTime: "2026-12-31T07:15:47Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:47Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d69764a9-296b-41a4-933e-c71bc62dc344
    name: grouping-5-overdue-1-cc90751b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-5
      uid: d69764a9-296b-41a4-933e-c71bc62dc344
    uid: c6c0c3a3-d7dd-43d1-b2dd-9b7d64c7332b
  spec:
    idempotencyKey: work-item:d69764a9-296b-41a4-933e-c71bc62dc344:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-5","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-5","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701288,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-5"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-5 -n released --due 2026-12-31T07:14:48Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-5 -n released --due 2026-12-31T07:14:48Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-5 -n released --due 2026-12-31T07:14:48Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-5'
      format: Slack
    payloadDigest: sha256:89f92f9ad15785e7a99d1ed3da466e289b4a7e230a1ddfa513798565c1b4b29e
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:47Z"
    workItemRef:
      name: grouping-5
      uid: d69764a9-296b-41a4-933e-c71bc62dc344
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:47Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:47Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 244a1e29-50a3-4da0-8f87-12e440bec5a5
    name: grouping-6-overdue-1-dd5c5f38
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-6
      uid: 244a1e29-50a3-4da0-8f87-12e440bec5a5
    uid: eb44f92e-1f96-4fd7-9b71-7276dac8f473
  spec:
    idempotencyKey: work-item:244a1e29-50a3-4da0-8f87-12e440bec5a5:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-6","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-6","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701289,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-6"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-6 -n released --due 2026-12-31T07:14:49Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-6 -n released --due 2026-12-31T07:14:49Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-6 -n released --due 2026-12-31T07:14:49Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-6'
      format: Slack
    payloadDigest: sha256:10fcf2b215ee5f2aa13ef0c960e301f242c49a32f9092bb0f57d26f0459eec48
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    workItemRef:
      name: grouping-6
      uid: 244a1e29-50a3-4da0-8f87-12e440bec5a5
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 007a4391-60c8-412f-aaf2-a9c37b5a4a73
    name: grouping-7-overdue-1-b6b592a2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-7
      uid: 007a4391-60c8-412f-aaf2-a9c37b5a4a73
    uid: b1f50827-a9f0-4e05-8cd4-bad0d9fa04d1
  spec:
    idempotencyKey: work-item:007a4391-60c8-412f-aaf2-a9c37b5a4a73:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-7","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-7","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701289,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-7"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-7 -n released --due 2026-12-31T07:14:49Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-7 -n released --due 2026-12-31T07:14:49Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-7 -n released --due 2026-12-31T07:14:49Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-7'
      format: Slack
    payloadDigest: sha256:5c70df4b7e11026f6d01d65d2a7e49491bc5086e1765e0118e138eca626ae062
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    workItemRef:
      name: grouping-7
      uid: 007a4391-60c8-412f-aaf2-a9c37b5a4a73
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79916f41-7be2-4204-beeb-6aa301ca37bc
    name: grouping-8-overdue-1-9e18c5da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-8
      uid: 79916f41-7be2-4204-beeb-6aa301ca37bc
    uid: 706ce3f8-e924-42ec-8236-d7cc1ef83dd2
  spec:
    idempotencyKey: work-item:79916f41-7be2-4204-beeb-6aa301ca37bc:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-8","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-8","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701289,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-8"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-8 -n released --due 2026-12-31T07:14:49Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-8 -n released --due 2026-12-31T07:14:49Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-8 -n released --due 2026-12-31T07:14:49Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-8'
      format: Slack
    payloadDigest: sha256:ca5242ada35a937e0fad1532908e5b47fb7f24341b2473d34397cdd445ffe8fc
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    workItemRef:
      name: grouping-8
      uid: 79916f41-7be2-4204-beeb-6aa301ca37bc
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 63f689ca-4371-4157-8538-9084bb7aab1c
    name: grouping-9-overdue-1-743386cf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-9
      uid: 63f689ca-4371-4157-8538-9084bb7aab1c
    uid: bb2c9cbf-0a51-4455-afc5-53f8dde6103d
  spec:
    idempotencyKey: work-item:63f689ca-4371-4157-8538-9084bb7aab1c:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-9","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-9","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701289,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-9"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-9 -n released --due 2026-12-31T07:14:49Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-9 -n released --due 2026-12-31T07:14:49Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-9 -n released --due 2026-12-31T07:14:49Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-9'
      format: Slack
    payloadDigest: sha256:e886cda1b512f0661e3916a288a5fde33702c787f399c5e9134f9194ba4e362b
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-31T07:15:48Z"
    workItemRef:
      name: grouping-9
      uid: 63f689ca-4371-4157-8538-9084bb7aab1c
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 41993295-277e-4ad3-9389-55eb90065b1e
    name: imported-completed-overdue-1-8c8da0c1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-completed
      uid: 41993295-277e-4ad3-9389-55eb90065b1e
    uid: 6eb95841-d3a0-4e0e-8217-fa5fdbe9ed09
  spec:
    idempotencyKey: work-item:41993295-277e-4ad3-9389-55eb90065b1e:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:41993295-277e-4ad3-9389-55eb90065b1e:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-completed","type":"dev.workitem.overdue.v1","subject":"imported-completed","time":"2026-12-31T07:15:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-completed","uid":"41993295-277e-4ad3-9389-55eb90065b1e","title":"Imported
        completed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-08-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2329
        days overdue: Imported completed","shortID":"8c8da0c12f8cdf3df0b73d8f"}}'
      format: Webhook
    payloadDigest: sha256:c99158cdce7d531bbb96a5ca41ecb73bf6382511e7e8885d8137ba2afc57bfd3
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:33Z"
    workItemRef:
      name: imported-completed
      uid: 41993295-277e-4ad3-9389-55eb90065b1e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:33Z"
    firstAttemptTime: "2026-12-31T07:15:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:33Z"
    sentTime: "2026-12-31T07:15:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cd417d59-7dcf-4850-a2aa-a87a545885f9
    name: imported-overdue-overdue-1-259a1ab6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-overdue
      uid: cd417d59-7dcf-4850-a2aa-a87a545885f9
    uid: 2ea3c8a1-28ab-431d-8dd5-bfc51526e89f
  spec:
    idempotencyKey: work-item:cd417d59-7dcf-4850-a2aa-a87a545885f9:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cd417d59-7dcf-4850-a2aa-a87a545885f9:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-overdue","type":"dev.workitem.overdue.v1","subject":"imported-overdue","time":"2026-12-31T07:15:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-overdue","uid":"cd417d59-7dcf-4850-a2aa-a87a545885f9","title":"Imported
        overdue","description":"","assignee":"bob","priority":"Normal","dueTime":"2020-01-31T08:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2525
        days overdue: Imported overdue","shortID":"259a1ab63e758cdbfad5a097"}}'
      format: Webhook
    payloadDigest: sha256:f12e19714d45a029b825613f991b74d1ad04f581417756eec8c519e3c901ff51
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:33Z"
    workItemRef:
      name: imported-overdue
      uid: cd417d59-7dcf-4850-a2aa-a87a545885f9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:33Z"
    firstAttemptTime: "2026-12-31T07:15:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:33Z"
    sentTime: "2026-12-31T07:15:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cbae7d4e-b951-4c54-9288-68d3099d6ae3
    name: imported-renewed-overdue-1-2210fb32
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-renewed
      uid: cbae7d4e-b951-4c54-9288-68d3099d6ae3
    uid: e62951e6-6598-419d-8394-574432bb48d7
  spec:
    idempotencyKey: work-item:cbae7d4e-b951-4c54-9288-68d3099d6ae3:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cbae7d4e-b951-4c54-9288-68d3099d6ae3:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-renewed","type":"dev.workitem.overdue.v1","subject":"imported-renewed","time":"2026-12-31T07:15:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-renewed","uid":"cbae7d4e-b951-4c54-9288-68d3099d6ae3","title":"Imported
        renewed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-09-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2298
        days overdue: Imported renewed","shortID":"2210fb325a221834c0f90a3f"}}'
      format: Webhook
    payloadDigest: sha256:11667f56de9699d00bb331fafacf36c77c1618a69a52caf4381f9614e8d28022
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:33Z"
    workItemRef:
      name: imported-renewed
      uid: cbae7d4e-b951-4c54-9288-68d3099d6ae3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:33Z"
    firstAttemptTime: "2026-12-31T07:15:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:33Z"
    sentTime: "2026-12-31T07:15:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:43Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
    name: incident-acknowledged-acknowledged-1-1-1c6719bb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
    uid: afa936aa-67f8-47fd-97d1-b283b5fc504e
  spec:
    idempotencyKey: work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Acknowledged-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"acknowledge","dedup_key":"work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:707ebaca001b5b48972cf51f73fc1a80be152f8a383caceca2e1215dbdf035e8
    providerName: pager
    transition: Acknowledged
    transitionTime: "2026-12-31T07:15:43Z"
    workItemRef:
      name: incident-acknowledged
      uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:44Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:44Z"
    firstAttemptTime: "2026-12-31T07:15:43Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:44Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:43Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:44Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:43Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-31T07:15:43Z"
    sentTime: "2026-12-31T07:15:44Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:43Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-acknowledged-cleared-deletion-a4dfb793fe98-1-8121c599
    namespace: released
    uid: 6f5c330e-f468-4b74-89bd-5e842f330aa6
  spec:
    idempotencyKey: work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Cleared-deletion-a4dfb793fe98:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:063adeb834ec3ae43941684655c0c2d01ea6ee7ab925b25c230df9e7a68da143
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-acknowledged
      uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: 'dormant: resolves the incident work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Overdue:1:pager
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
    creationTimestamp: "2026-12-31T07:15:43Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
    name: incident-acknowledged-overdue-1-a4dfb793
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
    uid: 3ab7b7ed-473a-4a2e-93fb-6df4d6264660
  spec:
    idempotencyKey: work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:6c3b7cd8-9b54-41b2-a8ff-b835016694a8:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-acknowledged","source":"released/incident-acknowledged","severity":"warning","timestamp":"2026-12-31T07:15:43Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-acknowledged -n released --due 2026-12-31T07:14:44Z
        --for 24h","Due":"Thursday, 31 December 2026, 07:14 UTC","Mark as done":"kubectl
        workitem complete incident-acknowledged -n released --due 2026-12-31T07:14:44Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-acknowledged -n released --due 2026-12-31T07:14:44Z
        --for 2h","Work item":"released/incident-acknowledged"}},"client":"WorkItem
        operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:a5ed98e2f8507f005d61d970d586dae1f81b7f1c212e35f3d4a433ec6a02a71a
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-31T07:15:43Z"
    workItemRef:
      name: incident-acknowledged
      uid: 6c3b7cd8-9b54-41b2-a8ff-b835016694a8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:43Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:43Z"
    firstAttemptTime: "2026-12-31T07:15:43Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:43Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:43Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:43Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:43Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-31T07:15:43Z"
    sentTime: "2026-12-31T07:15:43Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-deleted-cleared-deletion-ed9479d1ec58-1-ff5e8b58
    namespace: released
    uid: cc6399e4-57a9-4d56-9e26-a3b809604e6b
  spec:
    idempotencyKey: work-item:1a57ac66-64f0-479a-ba97-de8f7aa67d6c:status:Cleared-deletion-ed9479d1ec58:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:1a57ac66-64f0-479a-ba97-de8f7aa67d6c:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:cdacf33dd74047cef324f84fc98bb098e9bc52147d8d3cba0fe3da51eb57a5b9
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-deleted
      uid: 1a57ac66-64f0-479a-ba97-de8f7aa67d6c
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:45Z"
    guarantee: EffectivelyOnce
    nextAttemptTime: "2026-12-31T07:16:56Z"
    observedGeneration: 1
    phase: Pending
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:44Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
    name: incident-resolved-cleared-1-1-1136b933
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
    uid: a91ec544-16c9-4a75-b3e8-be1371d00b2f
  spec:
    idempotencyKey: work-item:366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df:status:Cleared-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:21db0491c748792b18f7aec21883e62b5fb81c8f9f17da0bf33d4f9c6508d747
    providerName: pager
    transition: Cleared
    transitionTime: "2026-12-31T07:15:44Z"
    workItemRef:
      name: incident-resolved
      uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:45Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:45Z"
    firstAttemptTime: "2026-12-31T07:15:44Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:45Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:44Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:45Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:44Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-31T07:15:44Z"
    sentTime: "2026-12-31T07:15:45Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:44Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
    name: incident-resolved-overdue-1-355e0f78
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
    uid: b9eee12b-0615-4602-aa18-5833c8781b0c
  spec:
    idempotencyKey: work-item:366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-resolved","source":"released/incident-resolved","severity":"warning","timestamp":"2026-12-31T07:15:44Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-resolved -n released --due 2026-12-31T07:14:45Z --for
        24h","Due":"Thursday, 31 December 2026, 07:14 UTC","Mark as done":"kubectl
        workitem complete incident-resolved -n released --due 2026-12-31T07:14:45Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-resolved -n released --due 2026-12-31T07:14:45Z --for
        2h","Work item":"released/incident-resolved"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:ecf2c50870df21510d24b73be19e2c90b9987f172916ca3decf7b94a9d537b78
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-31T07:15:44Z"
    workItemRef:
      name: incident-resolved
      uid: 366d9c3a-a9cc-4965-84ec-1ae8b9c4f5df
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:44Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:44Z"
    firstAttemptTime: "2026-12-31T07:15:44Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:44Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:44Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:44Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:44Z"
    observedCorrectionTime: "2026-12-31T07:15:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-31T07:15:44Z"
    sentTime: "2026-12-31T07:15:44Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 83caa2f5-e168-4e15-b061-984dce8eb085
    name: marked-overdue-1-1a86cae4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: marked
      uid: 83caa2f5-e168-4e15-b061-984dce8eb085
    uid: a83f96ec-82a9-4cb0-bc73-8044f4069dec
  spec:
    idempotencyKey: work-item:83caa2f5-e168-4e15-b061-984dce8eb085:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:83caa2f5-e168-4e15-b061-984dce8eb085:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/marked","type":"dev.workitem.overdue.v1","subject":"marked","time":"2026-12-31T07:17:13Z","datacontenttype":"application/json","data":{"namespace":"released","name":"marked","uid":"83caa2f5-e168-4e15-b061-984dce8eb085","title":"Do
        marked","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:14Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do marked","shortID":"1a86cae40bd9a6c8bde6c102"}}'
      format: Webhook
    payloadDigest: sha256:23c6542157f0e00dedd91b4236a272d987fdd9b6adae54575bd558f7693e533e
    providerName: rejecting
    transition: Overdue
    transitionTime: "2026-12-31T07:17:13Z"
    workItemRef:
      name: marked
      uid: 83caa2f5-e168-4e15-b061-984dce8eb085
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:18Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: MarkedSent
      status: "True"
      type: Delivered
    decision:
      action: MarkSent
      by: ada
      reason: They were called.
      time: "2026-12-31T07:17:18Z"
    finishedTime: "2026-12-31T07:17:18Z"
    firstAttemptTime: "2026-12-31T07:17:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:13Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:17:13Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:13Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:17:13Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:17:13Z"
    sentTime: "2026-12-31T07:17:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c6f21bee-7572-4473-a41b-3af8c22ddef7
    name: missed-20261231t0715-overdue-1-bd61b760
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: missed-20261231t0715
      uid: c6f21bee-7572-4473-a41b-3af8c22ddef7
    uid: 3db3a0a6-7bd2-492c-b988-7dd16290238f
  spec:
    idempotencyKey: work-item:c6f21bee-7572-4473-a41b-3af8c22ddef7:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c6f21bee-7572-4473-a41b-3af8c22ddef7:status:Overdue:1:plain","source":"/namespaces/released/workitems/missed-20261231t0715","type":"dev.workitem.overdue.v1","subject":"missed-20261231t0715","time":"2026-12-31T07:15:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"missed-20261231t0715","uid":"c6f21bee-7572-4473-a41b-3af8c22ddef7","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:15:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Review access","shortID":"bd61b760d10f4a09c4ac8708"}}'
      format: Webhook
    payloadDigest: sha256:f38b48a00638bb7b7a3f83cbf07c6b7a003bad64a8a0b6115d36acca5993758c
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:00Z"
    workItemRef:
      name: missed-20261231t0715
      uid: c6f21bee-7572-4473-a41b-3af8c22ddef7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:00Z"
    firstAttemptTime: "2026-12-31T07:15:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:00Z"
      holder: vm_26b95fed-9887-4d06-b7fb-5bd9aaac0dbb
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:00Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:00Z"
      holder: vm_26b95fed-9887-4d06-b7fb-5bd9aaac0dbb
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:00Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:00Z"
    sentTime: "2026-12-31T07:15:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
    name: overdue-overdue-1-6bdabd12
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
    uid: ebaf948c-9e56-4601-a06e-1b01e82e39e0
  spec:
    idempotencyKey: work-item:242e3900-bc32-46f3-b1a2-ea4cdf3c8782:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:242e3900-bc32-46f3-b1a2-ea4cdf3c8782:status:Overdue:1:accepting","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"242e3900-bc32-46f3-b1a2-ea4cdf3c8782","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"6bdabd1261b9fa3833f5e75d"}}'
      format: Webhook
    payloadDigest: sha256:72080e548468fad427a2928ad6b51238f698614afde5a69924c240d007df2406
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: overdue
      uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
    name: overdue-overdue-1-f4d9f731
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
    uid: 2323cc69-1eb8-43ac-9fd3-fc57feb6532f
  spec:
    idempotencyKey: work-item:242e3900-bc32-46f3-b1a2-ea4cdf3c8782:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:242e3900-bc32-46f3-b1a2-ea4cdf3c8782:status:Overdue:1:plain","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"242e3900-bc32-46f3-b1a2-ea4cdf3c8782","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"f4d9f731d15f231ff1161c86"}}'
      format: Webhook
    payloadDigest: sha256:b53fc45274ba07d55e95b071a8247e4e9e8c6c7ad3263dd7fbee9e7f2ce54572
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: overdue
      uid: 242e3900-bc32-46f3-b1a2-ea4cdf3c8782
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
    name: plugin-ack-expired-overdue-1-d7211238
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
    uid: ba823190-fd06-4ae8-82dd-af21ded9949a
  spec:
    idempotencyKey: work-item:98b3337f-9b9d-44bf-8d98-bdf55af4ee3f:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:98b3337f-9b9d-44bf-8d98-bdf55af4ee3f:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.overdue.v1","subject":"plugin-ack-expired","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"98b3337f-9b9d-44bf-8d98-bdf55af4ee3f","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-ack-expired","shortID":"d7211238d8f94393504e3212"}}'
      format: Webhook
    payloadDigest: sha256:2c421374bbd43fa62db2ab08ca23bd2ef1c6ab4c5e6ef893a1ea41f7a9c1487d
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: plugin-ack-expired
      uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
    name: plugin-ack-expired-repeated-1-1-772f2b4e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
    uid: d2097333-025a-4309-9a3c-daf0d22ce8c3
  spec:
    idempotencyKey: work-item:98b3337f-9b9d-44bf-8d98-bdf55af4ee3f:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:98b3337f-9b9d-44bf-8d98-bdf55af4ee3f:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.repeated.v1","subject":"plugin-ack-expired","time":"2026-12-31T07:15:10Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"98b3337f-9b9d-44bf-8d98-bdf55af4ee3f","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:06Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Acknowledgement
        ended, overdue: Do plugin-ack-expired","cause":"AcknowledgementEnded","shortID":"772f2b4e7387407738faee93"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:672015c454ddb6f45504d2a8a62994fb3e8da6ead7324bc012031988d6d6c38f
    providerName: plain
    transition: Repeated
    transitionTime: "2026-12-31T07:15:10Z"
    workItemRef:
      name: plugin-ack-expired
      uid: 98b3337f-9b9d-44bf-8d98-bdf55af4ee3f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:10Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:10Z"
    firstAttemptTime: "2026-12-31T07:15:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:10Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:10Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:10Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:10Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:10Z"
    sentTime: "2026-12-31T07:15:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d096264d-f4cb-4657-81bd-36f8e27768cf
    name: plugin-acknowledged-overdue-1-92022c3a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-acknowledged
      uid: d096264d-f4cb-4657-81bd-36f8e27768cf
    uid: 2f84a8df-11ff-49a1-a666-0cf53d51d313
  spec:
    idempotencyKey: work-item:d096264d-f4cb-4657-81bd-36f8e27768cf:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d096264d-f4cb-4657-81bd-36f8e27768cf:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-acknowledged","type":"dev.workitem.overdue.v1","subject":"plugin-acknowledged","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-acknowledged","uid":"d096264d-f4cb-4657-81bd-36f8e27768cf","title":"Do
        plugin-acknowledged","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-acknowledged","shortID":"92022c3a2748b9651a929021"}}'
      format: Webhook
    payloadDigest: sha256:ea4ef991ff84832c2a3fa4364a9bbc27694056f3c506433b6abbfe2f8b9655ae
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: plugin-acknowledged
      uid: d096264d-f4cb-4657-81bd-36f8e27768cf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:06Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bc6290f7-26a1-45c1-a14d-b118aff848bf
    name: plugin-cancelled-overdue-1-b21c48a5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-cancelled
      uid: bc6290f7-26a1-45c1-a14d-b118aff848bf
    uid: 78f915f1-19db-4f1f-8c07-50df5b79175b
  spec:
    idempotencyKey: work-item:bc6290f7-26a1-45c1-a14d-b118aff848bf:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:bc6290f7-26a1-45c1-a14d-b118aff848bf:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-cancelled","type":"dev.workitem.overdue.v1","subject":"plugin-cancelled","time":"2026-12-31T07:15:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-cancelled","uid":"bc6290f7-26a1-45c1-a14d-b118aff848bf","title":"Do
        plugin-cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:07Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-cancelled","shortID":"b21c48a5d08d52b7e6a407a5"}}'
      format: Webhook
    payloadDigest: sha256:16fd1c5e447b08910420a4f18bd62c72a65275074a35aed0a47707983e5ccda7
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:06Z"
    workItemRef:
      name: plugin-cancelled
      uid: bc6290f7-26a1-45c1-a14d-b118aff848bf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:06Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:06Z"
    firstAttemptTime: "2026-12-31T07:15:06Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:06Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:06Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:06Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:06Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:06Z"
    sentTime: "2026-12-31T07:15:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a2c40233-53a0-414d-b54c-bd595d92a387
    name: plugin-completed-overdue-1-37943c20
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-completed
      uid: a2c40233-53a0-414d-b54c-bd595d92a387
    uid: 67f94b6b-8130-40d5-b5a4-72fdef056d2b
  spec:
    idempotencyKey: work-item:a2c40233-53a0-414d-b54c-bd595d92a387:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a2c40233-53a0-414d-b54c-bd595d92a387:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-completed","type":"dev.workitem.overdue.v1","subject":"plugin-completed","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-completed","uid":"a2c40233-53a0-414d-b54c-bd595d92a387","title":"Do
        plugin-completed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-completed","shortID":"37943c206aa042e42d68c7ad"}}'
      format: Webhook
    payloadDigest: sha256:ecd8994c4b001e6f27dde990b250466fa1b561684dbeb76e99613d5228d946b9
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: plugin-completed
      uid: a2c40233-53a0-414d-b54c-bd595d92a387
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 392f5842-b91d-4947-86b0-56705f0426ee
    name: plugin-snoozed-overdue-1-7c994b1e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-snoozed
      uid: 392f5842-b91d-4947-86b0-56705f0426ee
    uid: dfd257dd-32e0-4ccf-86d7-9d90425fc2fa
  spec:
    idempotencyKey: work-item:392f5842-b91d-4947-86b0-56705f0426ee:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:392f5842-b91d-4947-86b0-56705f0426ee:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-snoozed","type":"dev.workitem.overdue.v1","subject":"plugin-snoozed","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-snoozed","uid":"392f5842-b91d-4947-86b0-56705f0426ee","title":"Do
        plugin-snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-snoozed","shortID":"7c994b1ecefaaf0063fe2809"}}'
      format: Webhook
    payloadDigest: sha256:cb594ba99c8bb206253304dda12c0e464788276dbb1b7aa355fd287ed86fc0fd
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: plugin-snoozed
      uid: 392f5842-b91d-4947-86b0-56705f0426ee
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8a5a060e-1c21-4b4c-9a3e-7774be3fa92e
    name: reminded-reminder-604800-1798874106-1-b5b9bc77
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reminded
      uid: 8a5a060e-1c21-4b4c-9a3e-7774be3fa92e
    uid: a09a6148-b226-4df1-bbc9-9e850f5e25bc
  spec:
    idempotencyKey: work-item:8a5a060e-1c21-4b4c-9a3e-7774be3fa92e:status:Reminder-604800-1798874106:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8a5a060e-1c21-4b4c-9a3e-7774be3fa92e:status:Reminder-604800-1798874106:1:plain","source":"/namespaces/released/workitems/reminded","type":"dev.workitem.reminder.v1","subject":"reminded","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reminded","uid":"8a5a060e-1c21-4b4c-9a3e-7774be3fa92e","title":"Do
        reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-02T07:15:06Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        2 January 2027, 07:15 UTC: Do reminded","shortID":"b5b9bc77eceb26fb50f6cb28"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:177388b2fb4195529e17a84e02b95fe88e03a726528b64a76b7f9bd5cc8c427d
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: reminded
      uid: 8a5a060e-1c21-4b4c-9a3e-7774be3fa92e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ba841e7b-0b4c-4492-9006-86690546a47c
    name: renewed-by-interval-overdue-1-e752b562
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-by-interval
      uid: ba841e7b-0b4c-4492-9006-86690546a47c
    uid: 96e9e020-3a45-4d7d-93e7-ad6465ef8669
  spec:
    idempotencyKey: work-item:ba841e7b-0b4c-4492-9006-86690546a47c:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ba841e7b-0b4c-4492-9006-86690546a47c:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-by-interval","type":"dev.workitem.overdue.v1","subject":"renewed-by-interval","time":"2026-12-31T07:15:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-by-interval","uid":"ba841e7b-0b4c-4492-9006-86690546a47c","title":"Do
        renewed-by-interval","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-28T07:15:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-by-interval","shortID":"e752b562e27e2bc5a4b289dd"}}'
      format: Webhook
    payloadDigest: sha256:306df36350649386c49169ff56ff82960f0ae851d0ec38f28c68692e0a220745
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:21Z"
    workItemRef:
      name: renewed-by-interval
      uid: ba841e7b-0b4c-4492-9006-86690546a47c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:21Z"
    firstAttemptTime: "2026-12-31T07:15:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:21Z"
    sentTime: "2026-12-31T07:15:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 10d5a401-8cea-4c09-94e9-10caba4e66db
    name: renewed-misleading-overdue-1-9d2885dc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-misleading
      uid: 10d5a401-8cea-4c09-94e9-10caba4e66db
    uid: e39a1538-98b1-4c2b-b5d2-bf527b2c49d4
  spec:
    idempotencyKey: work-item:10d5a401-8cea-4c09-94e9-10caba4e66db:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:10d5a401-8cea-4c09-94e9-10caba4e66db:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-misleading","type":"dev.workitem.overdue.v1","subject":"renewed-misleading","time":"2026-12-31T07:15:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-misleading","uid":"10d5a401-8cea-4c09-94e9-10caba4e66db","title":"Do
        renewed-misleading","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-28T07:15:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-misleading","shortID":"9d2885dcf64cd543d40b7a2c"}}'
      format: Webhook
    payloadDigest: sha256:411f153c5aca3d45d65336d86c9336016700ca4c62b8a04856d4e9a834c6b8f1
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:21Z"
    workItemRef:
      name: renewed-misleading
      uid: 10d5a401-8cea-4c09-94e9-10caba4e66db
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:21Z"
    firstAttemptTime: "2026-12-31T07:15:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:21Z"
    sentTime: "2026-12-31T07:15:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9c9401c1-747f-4b5c-8762-be90f4b37fec
    name: renewed-overdue-1-3f5dd26b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed
      uid: 9c9401c1-747f-4b5c-8762-be90f4b37fec
    uid: fdf9650f-bb07-41bb-83e3-7b12ba8b4935
  spec:
    idempotencyKey: work-item:9c9401c1-747f-4b5c-8762-be90f4b37fec:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9c9401c1-747f-4b5c-8762-be90f4b37fec:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed","type":"dev.workitem.overdue.v1","subject":"renewed","time":"2026-12-31T07:15:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed","uid":"9c9401c1-747f-4b5c-8762-be90f4b37fec","title":"Do
        renewed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-28T07:15:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed","shortID":"3f5dd26bf997eb1add0ea87e"}}'
      format: Webhook
    payloadDigest: sha256:ecdb58dc393e78c535a783b5dd68d2b5c5839d633508da13d1ca69a3227bbf4d
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:21Z"
    workItemRef:
      name: renewed
      uid: 9c9401c1-747f-4b5c-8762-be90f4b37fec
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:21Z"
    firstAttemptTime: "2026-12-31T07:15:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:21Z"
    sentTime: "2026-12-31T07:15:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5260cb02-4fec-4d04-9df4-ecc35f05ce3a
    name: renewed-overridden-overdue-1-79290269
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden
      uid: 5260cb02-4fec-4d04-9df4-ecc35f05ce3a
    uid: 801b1b3c-f16b-47f0-86f4-5949d2ce2f3a
  spec:
    idempotencyKey: work-item:5260cb02-4fec-4d04-9df4-ecc35f05ce3a:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5260cb02-4fec-4d04-9df4-ecc35f05ce3a:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden","type":"dev.workitem.overdue.v1","subject":"renewed-overridden","time":"2026-12-31T07:15:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden","uid":"5260cb02-4fec-4d04-9df4-ecc35f05ce3a","title":"Do
        renewed-overridden","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-28T07:15:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden","shortID":"79290269578588795a4c3279"}}'
      format: Webhook
    payloadDigest: sha256:d490173b150c9879f7e633f2199ee585c7509aaf0cf73eb58ddb8b66fdcdf251
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:21Z"
    workItemRef:
      name: renewed-overridden
      uid: 5260cb02-4fec-4d04-9df4-ecc35f05ce3a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:21Z"
    firstAttemptTime: "2026-12-31T07:15:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:21Z"
    sentTime: "2026-12-31T07:15:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
    name: renewed-overridden-overdue-overdue-1-c5a2d1bd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
    uid: 8e0faa18-74d6-4036-a2fd-38724fb40d63
  spec:
    idempotencyKey: work-item:fbd12618-49cd-4501-bf0f-7c3310c4c859:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:fbd12618-49cd-4501-bf0f-7c3310c4c859:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2026-12-31T07:15:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"fbd12618-49cd-4501-bf0f-7c3310c4c859","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-28T07:15:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"c5a2d1bddd591b3d0e3809b0"}}'
      format: Webhook
    payloadDigest: sha256:c8a7c2288cd6631505e42e91bba24f2ff7553b472b8a4c92ac12c8767c61c1dd
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:21Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:21Z"
    firstAttemptTime: "2026-12-31T07:15:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:21Z"
    sentTime: "2026-12-31T07:15:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
    name: renewed-overridden-overdue-overdue-2-ce3a071e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
    uid: 79483c7b-a99b-4a5e-9f97-d6fa4af32933
  spec:
    idempotencyKey: work-item:fbd12618-49cd-4501-bf0f-7c3310c4c859:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:fbd12618-49cd-4501-bf0f-7c3310c4c859:status:Overdue:2:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2026-12-31T07:15:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"fbd12618-49cd-4501-bf0f-7c3310c4c859","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-28T08:15:22Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"ce3a071efc4aa38661f9b4e3"}}'
      format: Webhook
    payloadDigest: sha256:df6ca44129301d743d01898635f967ddce3cd4b7b91a3cf15241c6c748c6619a
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:22Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: fbd12618-49cd-4501-bf0f-7c3310c4c859
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:22Z"
    firstAttemptTime: "2026-12-31T07:15:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:22Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:22Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:22Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:22Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:22Z"
    sentTime: "2026-12-31T07:15:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f9a61108-113d-477b-b44f-1edebbf11c44
    name: reopened-overdue-1-0ff17b3b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: f9a61108-113d-477b-b44f-1edebbf11c44
    uid: 1faad990-935a-432f-8237-7e6e9796f924
  spec:
    idempotencyKey: work-item:f9a61108-113d-477b-b44f-1edebbf11c44:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f9a61108-113d-477b-b44f-1edebbf11c44:status:Overdue:1:plain","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"f9a61108-113d-477b-b44f-1edebbf11c44","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"0ff17b3bce3df6d912e4848c"}}'
      format: Webhook
    payloadDigest: sha256:cd587c2ef39aedc011adcadb81f4f7c25b7e0036a21bc3d482770d0c45a311cc
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: reopened
      uid: f9a61108-113d-477b-b44f-1edebbf11c44
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f9a61108-113d-477b-b44f-1edebbf11c44
    name: reopened-overdue-1-628b4211
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: f9a61108-113d-477b-b44f-1edebbf11c44
    uid: 40f42655-f083-46dc-adfe-ba1007c4a057
  spec:
    idempotencyKey: work-item:f9a61108-113d-477b-b44f-1edebbf11c44:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f9a61108-113d-477b-b44f-1edebbf11c44:status:Overdue:1:accepting","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"f9a61108-113d-477b-b44f-1edebbf11c44","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"628b42113fddab9f4ad7d417"}}'
      format: Webhook
    payloadDigest: sha256:bac3c483aff5ad9d53d07989a7f7f3014c2758e07bb62176c53e24d01bc1b6c7
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: reopened
      uid: f9a61108-113d-477b-b44f-1edebbf11c44
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
    name: repeated-overdue-1-ae38862e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
    uid: ae3e1d2a-6972-4da8-bd92-0074a975dbe7
  spec:
    idempotencyKey: work-item:d10773d9-8637-4331-bf18-b94bcbb55ff6:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d10773d9-8637-4331-bf18-b94bcbb55ff6:status:Overdue:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.overdue.v1","subject":"repeated","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"d10773d9-8637-4331-bf18-b94bcbb55ff6","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T07:15:21Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"23
        hours overdue: Do repeated","shortID":"ae38862e21b392c40cfe9cd9"}}'
      format: Webhook
    payloadDigest: sha256:b725089bd2037ff95e3fc726ee6d739401726e8429b14f88ac73142fc92f45cd
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: repeated
      uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
    name: repeated-repeated-1-1-bdf8fb8c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
    uid: ba137cf4-2ba8-4b39-a843-764641e40d15
  spec:
    idempotencyKey: work-item:d10773d9-8637-4331-bf18-b94bcbb55ff6:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d10773d9-8637-4331-bf18-b94bcbb55ff6:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.repeated.v1","subject":"repeated","time":"2026-12-31T07:15:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"d10773d9-8637-4331-bf18-b94bcbb55ff6","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T07:15:21Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Still
        open, 24 hours overdue: Do repeated","shortID":"bdf8fb8ca1b01f1382cdf90e"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:3054ccc828bb3c9f6f76314d162e36ff1e1019cc4ddf9bdfe67375b8af6fc05a
    providerName: plain
    transition: Repeated
    transitionTime: "2026-12-31T07:15:21Z"
    workItemRef:
      name: repeated
      uid: d10773d9-8637-4331-bf18-b94bcbb55ff6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:21Z"
    firstAttemptTime: "2026-12-31T07:15:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:21Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:21Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:21Z"
    sentTime: "2026-12-31T07:15:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e5f0dda1-454a-40e0-8dc0-3dedd48f1e04
    name: rescheduled-overdue-1-51c13da7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled
      uid: e5f0dda1-454a-40e0-8dc0-3dedd48f1e04
    uid: 3ad0f0dc-4d05-4e14-90f4-fd3a53338772
  spec:
    idempotencyKey: work-item:e5f0dda1-454a-40e0-8dc0-3dedd48f1e04:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e5f0dda1-454a-40e0-8dc0-3dedd48f1e04:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled","type":"dev.workitem.overdue.v1","subject":"rescheduled","time":"2026-12-31T07:15:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled","uid":"e5f0dda1-454a-40e0-8dc0-3dedd48f1e04","title":"Do
        rescheduled","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:23Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled","shortID":"51c13da79e302ff18d4af955"}}'
      format: Webhook
    payloadDigest: sha256:674cf944949ee6c45f35c4579af7fe17837e78b6e5b03ab57a26cfe1fa0f3626
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:22Z"
    workItemRef:
      name: rescheduled
      uid: e5f0dda1-454a-40e0-8dc0-3dedd48f1e04
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:22Z"
    firstAttemptTime: "2026-12-31T07:15:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:22Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:22Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:22Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:22Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:22Z"
    sentTime: "2026-12-31T07:15:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 987810d8-c738-411b-82b1-77eb0e4eae5e
    name: rescheduled-overdue-overdue-1-28517f24
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-overdue
      uid: 987810d8-c738-411b-82b1-77eb0e4eae5e
    uid: 8ce8370a-9398-4274-bf87-1a26408aa0c3
  spec:
    idempotencyKey: work-item:987810d8-c738-411b-82b1-77eb0e4eae5e:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:987810d8-c738-411b-82b1-77eb0e4eae5e:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled-overdue","type":"dev.workitem.overdue.v1","subject":"rescheduled-overdue","time":"2026-12-31T07:15:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-overdue","uid":"987810d8-c738-411b-82b1-77eb0e4eae5e","title":"Do
        rescheduled-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:15:33Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled-overdue","shortID":"28517f24aa2a2d0bd90363a2"}}'
      format: Webhook
    payloadDigest: sha256:5cafb94ef8185b0f692631453f359eb4640caa790ed155dbc06d07c9aacec08e
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:33Z"
    workItemRef:
      name: rescheduled-overdue
      uid: 987810d8-c738-411b-82b1-77eb0e4eae5e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:33Z"
    firstAttemptTime: "2026-12-31T07:15:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:33Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:33Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:33Z"
    sentTime: "2026-12-31T07:15:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:22Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 53253052-ea3d-4ad0-96f6-d763eb7621ef
    name: rescheduled-reminded-reminder-604800-1798960523-1-d41f6dd5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-reminded
      uid: 53253052-ea3d-4ad0-96f6-d763eb7621ef
    uid: 5c0008c3-039d-449b-9064-92e03bb0d8da
  spec:
    idempotencyKey: work-item:53253052-ea3d-4ad0-96f6-d763eb7621ef:status:Reminder-604800-1798960523:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:53253052-ea3d-4ad0-96f6-d763eb7621ef:status:Reminder-604800-1798960523:1:plain","source":"/namespaces/released/workitems/rescheduled-reminded","type":"dev.workitem.reminder.v1","subject":"rescheduled-reminded","time":"2026-12-31T07:15:22Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-reminded","uid":"53253052-ea3d-4ad0-96f6-d763eb7621ef","title":"Do
        rescheduled-reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-03T07:15:23Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        3 January 2027, 07:15 UTC: Do rescheduled-reminded","shortID":"d41f6dd559e9817d91c38233"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:b05e67f8c793b1cd112d7a8e1d37d472f10cc9c2c283c9377ace6a4fe76cc77b
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-31T07:15:22Z"
    workItemRef:
      name: rescheduled-reminded
      uid: 53253052-ea3d-4ad0-96f6-d763eb7621ef
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:22Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:22Z"
    firstAttemptTime: "2026-12-31T07:15:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:22Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:22Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:22Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:22Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:22Z"
    sentTime: "2026-12-31T07:15:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 64bc1e07-810f-4d82-b2fb-f479bc788eec
    name: restored-held-overdue-1-6d3d3fe5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-held
      uid: 64bc1e07-810f-4d82-b2fb-f479bc788eec
    uid: 1fc84af5-d526-45e2-990a-0072b3952f26
  spec:
    idempotencyKey: work-item:64bc1e07-810f-4d82-b2fb-f479bc788eec:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:64bc1e07-810f-4d82-b2fb-f479bc788eec:status:Overdue:1:holding","source":"/namespaces/released/workitems/restored-held","type":"dev.workitem.overdue.v1","subject":"restored-held","time":"2026-12-31T07:15:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-held","uid":"64bc1e07-810f-4d82-b2fb-f479bc788eec","title":"Do
        restored-held","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-held","shortID":"6d3d3fe57fb8142ca02a1021"}}'
      format: Webhook
    payloadDigest: sha256:28ce41fc8b8864a62f7c0151ddefed01d3830c6cecba6dead5fe7f88a7affc62
    previousKey: work-item:cb622c15-108d-4973-b824-b8293e8c13bf:status:Overdue:1:holding
    providerName: holding
    transition: Overdue
    transitionTime: "2026-12-31T07:15:01Z"
    workItemRef:
      name: restored-held
      uid: 64bc1e07-810f-4d82-b2fb-f479bc788eec
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:cb622c15-108d-4973-b824-b8293e8c13bf:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-6d3d3fe5`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-6d3d3fe5 --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:cb622c15-108d-4973-b824-b8293e8c13bf:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-6d3d3fe5`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-6d3d3fe5 --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2026-12-31T07:15:02Z"
    observedGeneration: 1
    phase: Held
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: restored-incident-cleared-deletion-caede6d78af9-1-371d4e24
    namespace: released
    uid: 0f8b1b10-17ec-4084-b36d-d2f216cd42ff
  spec:
    idempotencyKey: work-item:e735f189-9541-4079-9edd-f275b17afede:status:Cleared-deletion-caede6d78af9:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:e735f189-9541-4079-9edd-f275b17afede:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:ebdf7ca7d9545810b672958a5aea34ec5f77561329b9c2dc23d163313fc1435b
    providerName: pager
    transition: Cleared
    workItemRef:
      name: restored-incident
      uid: e735f189-9541-4079-9edd-f275b17afede
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: 'dormant: resolves the incident work-item:e735f189-9541-4079-9edd-f275b17afede:status:Overdue:1:pager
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
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 711f9057-99ea-4f74-9eca-a7ddbc2b3d50
    name: restored-pending-overdue-1-7d45b034
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-pending
      uid: 711f9057-99ea-4f74-9eca-a7ddbc2b3d50
    uid: e6cb5809-6f95-41e7-9836-0e6242c12c93
  spec:
    idempotencyKey: work-item:711f9057-99ea-4f74-9eca-a7ddbc2b3d50:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:711f9057-99ea-4f74-9eca-a7ddbc2b3d50:status:Overdue:1:suspended","source":"/namespaces/released/workitems/restored-pending","type":"dev.workitem.overdue.v1","subject":"restored-pending","time":"2026-12-31T07:15:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-pending","uid":"711f9057-99ea-4f74-9eca-a7ddbc2b3d50","title":"Do
        restored-pending","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-pending","shortID":"7d45b0348087472b4472532e"}}'
      format: Webhook
    payloadDigest: sha256:6a0a0fbf3aef5dcb1ec0d18d3b39033cd72b7a029565662f7197c66c214816e0
    previousKey: work-item:0e564bc5-768b-494f-b36f-e52c79760977:status:Overdue:1:suspended
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-31T07:15:01Z"
    workItemRef:
      name: restored-pending
      uid: 711f9057-99ea-4f74-9eca-a7ddbc2b3d50
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
    name: snoozed-overdue-1-037cb7e7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
    uid: cc5a5380-4361-4830-8205-138e7cd1986c
  spec:
    idempotencyKey: work-item:62ba2def-c54f-4ed9-a586-4b0dbbf937db:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:62ba2def-c54f-4ed9-a586-4b0dbbf937db:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"62ba2def-c54f-4ed9-a586-4b0dbbf937db","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"037cb7e70e7271e4a8f3f4ef"}}'
      format: Webhook
    payloadDigest: sha256:25c84ee363d245b532b7c8b4840dff41af98e400e510c01719510fc3e7611e02
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: snoozed
      uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
    name: snoozed-overdue-1-c77d267a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
    uid: 5b098850-126b-4e90-81af-ec10c112365f
  spec:
    idempotencyKey: work-item:62ba2def-c54f-4ed9-a586-4b0dbbf937db:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:62ba2def-c54f-4ed9-a586-4b0dbbf937db:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"62ba2def-c54f-4ed9-a586-4b0dbbf937db","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"c77d267a54ef88b6d996dd8b"}}'
      format: Webhook
    payloadDigest: sha256:b5958d432d730c55b3fe6527c8dce099f8e9365504fdd969b6f74ff6938e6e6c
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: snoozed
      uid: 62ba2def-c54f-4ed9-a586-4b0dbbf937db
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    name: snoozed-twice-overdue-1-35e220fe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    uid: b3d8bfa3-ecf3-4b18-8744-64c256a78796
  spec:
    idempotencyKey: work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"d16f8d4d-94d6-486e-a3f8-a31e2156bd29","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"35e220fefa1492195c1d00eb"}}'
      format: Webhook
    payloadDigest: sha256:dacc80828a2518c76ba316ab6efe177b711fb9b21dd6d943ee9302a1673dda4c
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    name: snoozed-twice-overdue-1-f820a82e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    uid: 639f5a13-63d3-4edf-87cb-b061c99bba56
  spec:
    idempotencyKey: work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-31T07:15:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"d16f8d4d-94d6-486e-a3f8-a31e2156bd29","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:14:02Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"f820a82ed518c4018f9326e3"}}'
      format: Webhook
    payloadDigest: sha256:6a7aab94fe38ed8a56fe6a79cd9158e6afde3ee7945b09d5412c5ab58975dff1
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:02Z"
    workItemRef:
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:02Z"
    firstAttemptTime: "2026-12-31T07:15:02Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:02Z"
    sentTime: "2026-12-31T07:15:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    name: snoozed-twice-overdue-2-959cafea
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    uid: 15372ec6-b76a-4f53-a4ca-b71892de9085
  spec:
    idempotencyKey: work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:2:accepting
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:2:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"d16f8d4d-94d6-486e-a3f8-a31e2156bd29","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:15:05Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"959cafea5276bae0de11fb48"}}'
      format: Webhook
    payloadDigest: sha256:7802afe24dcf64f3f14252efd7de632390114d2f437e309b418d83cd82f117ee
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    name: snoozed-twice-overdue-2-d9cf2ec6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
    uid: e5563d94-26cd-447c-acf9-97f4f8d793d9
  spec:
    idempotencyKey: work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:d16f8d4d-94d6-486e-a3f8-a31e2156bd29:status:Overdue:2:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-31T07:15:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"d16f8d4d-94d6-486e-a3f8-a31e2156bd29","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:15:05Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"d9cf2ec65326d04e9c63181e"}}'
      format: Webhook
    payloadDigest: sha256:d3060524007079e3825ed7305f58f5e972034e4b095a145a56144a040669ff89
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-31T07:15:05Z"
    workItemRef:
      name: snoozed-twice
      uid: d16f8d4d-94d6-486e-a3f8-a31e2156bd29
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:05Z"
    firstAttemptTime: "2026-12-31T07:15:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:05Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:05Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:05Z"
    sentTime: "2026-12-31T07:15:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 91fc50bc-1854-4c29-8efe-7e6b59efa43d
    name: started-completed-20270103t0800-reminder-604800-1798963200-1-d8a406ad
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-completed-20270103t0800
      uid: 91fc50bc-1854-4c29-8efe-7e6b59efa43d
    uid: 53af980d-f0d8-4514-a4e1-b64fcaeacbe7
  spec:
    idempotencyKey: work-item:91fc50bc-1854-4c29-8efe-7e6b59efa43d:status:Reminder-604800-1798963200:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:91fc50bc-1854-4c29-8efe-7e6b59efa43d:status:Reminder-604800-1798963200:1:plain","source":"/namespaces/released/workitems/started-completed-20270103t0800","type":"dev.workitem.reminder.v1","subject":"started-completed-20270103t0800","time":"2026-12-31T07:15:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-completed-20270103t0800","uid":"91fc50bc-1854-4c29-8efe-7e6b59efa43d","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-03T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        3 January 2027, 08:00 UTC: Review access (completed)","entry":"completed","shortID":"d8a406ad8c63c2b4ced90c80"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:78ea256e7cc13fe84fccaad2a350ba0b80a5d098d83d4a61b661f5dbeb5faab3
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-31T07:15:48Z"
    workItemRef:
      name: started-completed-20270103t0800
      uid: 91fc50bc-1854-4c29-8efe-7e6b59efa43d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:48Z"
    firstAttemptTime: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:48Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:48Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:48Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:48Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:48Z"
    sentTime: "2026-12-31T07:15:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e65476c0-e8af-43d5-807c-896380363ebd
    name: started-deleted-20270103t0800-reminder-604800-1798963200-1-dce9e172
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-deleted-20270103t0800
      uid: e65476c0-e8af-43d5-807c-896380363ebd
    uid: 8235b229-928d-4c9e-bef7-72fe62cd022f
  spec:
    idempotencyKey: work-item:e65476c0-e8af-43d5-807c-896380363ebd:status:Reminder-604800-1798963200:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e65476c0-e8af-43d5-807c-896380363ebd:status:Reminder-604800-1798963200:1:plain","source":"/namespaces/released/workitems/started-deleted-20270103t0800","type":"dev.workitem.reminder.v1","subject":"started-deleted-20270103t0800","time":"2026-12-31T07:15:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-deleted-20270103t0800","uid":"e65476c0-e8af-43d5-807c-896380363ebd","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-03T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        3 January 2027, 08:00 UTC: Review access (deleted)","entry":"deleted","shortID":"dce9e17208e30ecdd86f955c"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:6c01777eb611c5df4c639d588f35d8bdc273d0292092543db11f727f5dcb3354
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-31T07:15:48Z"
    workItemRef:
      name: started-deleted-20270103t0800
      uid: e65476c0-e8af-43d5-807c-896380363ebd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:48Z"
    firstAttemptTime: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:48Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:48Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:48Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:48Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:48Z"
    sentTime: "2026-12-31T07:15:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:48Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 609dace7-5466-4adb-96ee-34a8418af938
    name: started-open-20270103t0800-reminder-604800-1798963200-1-c85c5a2b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-open-20270103t0800
      uid: 609dace7-5466-4adb-96ee-34a8418af938
    uid: f83f5052-ece3-49db-bbe4-a4fcbafadfe1
  spec:
    idempotencyKey: work-item:609dace7-5466-4adb-96ee-34a8418af938:status:Reminder-604800-1798963200:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:609dace7-5466-4adb-96ee-34a8418af938:status:Reminder-604800-1798963200:1:plain","source":"/namespaces/released/workitems/started-open-20270103t0800","type":"dev.workitem.reminder.v1","subject":"started-open-20270103t0800","time":"2026-12-31T07:15:48Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-open-20270103t0800","uid":"609dace7-5466-4adb-96ee-34a8418af938","title":"Review
        access","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-03T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        3 January 2027, 08:00 UTC: Review access (open)","entry":"open","shortID":"c85c5a2bff899848b778c7a5"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:3c8a98cffbec910a89d38f0bb8c5ab628476650e43a1527af9e1e12c3a3e2910
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-31T07:15:48Z"
    workItemRef:
      name: started-open-20270103t0800
      uid: 609dace7-5466-4adb-96ee-34a8418af938
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:48Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:48Z"
    firstAttemptTime: "2026-12-31T07:15:48Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:48Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:48Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:48Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:48Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-31T07:15:48Z"
    sentTime: "2026-12-31T07:15:48Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    name: tracked-acknowledged-acknowledged-1-1-7aa94bb0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    uid: 12bfb1fd-7fdc-4c89-af60-848327af410a
  spec:
    idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Acknowledged-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Acknowledged by admin: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
      replyTo: 2@ee2fb5d3
    payloadDigest: sha256:c3d9fa807542fa23ba9a10a5ebffaca51c05c850f76ff081a9d6b7d68f81b5a5
    providerName: tickets
    transition: Acknowledged
    transitionTime: "2026-12-31T07:15:39Z"
    workItemRef:
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: the receiver returned HTTP 200 and updated the ticket 2
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:39Z"
    firstAttemptTime: "2026-12-31T07:15:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:39Z"
    sentTime: "2026-12-31T07:15:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    name: tracked-acknowledged-acknowledged-1-1-e39e6d2e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    uid: f1904f64-37ca-4877-85f0-05cacca32772
  spec:
    idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Acknowledged-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Acknowledged by admin: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledged
        by admin: tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798701276,"format":"{date_long}, {time}","fallback":"Thursday,
        31 December 2026, 07:14 UTC"},{"type":"text","text":"\nWork item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2026-12-31T07:14:36Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2026-12-31T07:14:36Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796130000.000002/#ops@1796130000.000002
    payloadDigest: sha256:2c427daccbd9ea397c88a329e72ca59c4f04f6137ff4cbaef2860507e1ba00fd
    providerName: editing
    transition: Acknowledged
    transitionTime: "2026-12-31T07:15:39Z"
    workItemRef:
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:40Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:40Z"
    firstAttemptTime: "2026-12-31T07:15:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:40Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:40Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2026-12-31T07:15:39Z"
    sentTime: "2026-12-31T07:15:40Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    name: tracked-acknowledged-overdue-1-c1d64d1e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    uid: 3d357ba0-345c-40c0-adac-43ea772150f8
  spec:
    idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:300512fac4e158029a728cbb3f678527e5720beb1cfc64edbcbb5c368c74aa6f
    providerName: tickets
    transition: Overdue
    transitionTime: "2026-12-31T07:15:35Z"
    workItemRef:
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:35Z"
      message: the receiver returned HTTP 201 and created the ticket 2
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:35Z"
    firstAttemptTime: "2026-12-31T07:15:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:35Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:35Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:35Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:35Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:35Z"
    sentTime: "2026-12-31T07:15:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    name: tracked-acknowledged-overdue-1-d7db7a9f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
    uid: aaa27929-ccf8-4447-9042-b8ff940fbbc4
  spec:
    idempotencyKey: work-item:ffab66f5-b399-4b5a-806d-db58b6a3d763:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798701276,"format":"{date_long}, {time}","fallback":"Thursday,
        31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-acknowledged -n released --due 2026-12-31T07:14:36Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2026-12-31T07:14:36Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2026-12-31T07:14:36Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-acknowledged'
      format: Slack
    payloadDigest: sha256:00aa15d7d28b06035e27ac1c25a3f908bc3bc4a745e98260b480b212952fbc20
    providerName: editing
    transition: Overdue
    transitionTime: "2026-12-31T07:15:35Z"
    workItemRef:
      name: tracked-acknowledged
      uid: ffab66f5-b399-4b5a-806d-db58b6a3d763
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:36Z"
    firstAttemptTime: "2026-12-31T07:15:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:36Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:35Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:36Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:35Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2026-12-31T07:15:35Z"
    sentTime: "2026-12-31T07:15:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4eca6bff-341d-4482-bb52-76628f21351c
    name: tracked-closing-cleared-1-1-e11b6c9b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
    uid: c7689535-75b5-4fb6-8100-9a29c89b0bf3
  spec:
    idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-closing"}'
      contentType: application/json
      format: Ticket
      replyTo: 5@ee2fb5d3
    payloadDigest: sha256:468e8ad9de729300947c430a7cdb2a9fb5492f971de8d8285a793c49fe2c3f7c
    providerName: tickets
    transition: Cleared
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4eca6bff-341d-4482-bb52-76628f21351c
    name: tracked-closing-cleared-1-1-f1ccde58
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
    uid: 39367002-c893-4534-85ae-4558a2deb256
  spec:
    idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701279,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-closing"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796151600.000005/#ops@1796151600.000005
    payloadDigest: sha256:c72a5992d1059c7ed305744c7aba19c1c60241dc428b0de281b5926ba1a0d139
    providerName: editing
    transition: Cleared
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4eca6bff-341d-4482-bb52-76628f21351c
    name: tracked-closing-overdue-1-99d52a62
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
    uid: ac2a4387-b7b1-413f-bd21-078346bf77ea
  spec:
    idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-closing"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:2ea2ef9c2c3073e15106976cd4c6248e653b3998f3bc16e9db954f6d659b4c55
    providerName: tickets
    transition: Overdue
    transitionTime: "2026-12-31T07:15:38Z"
    workItemRef:
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:38Z"
      message: the receiver returned HTTP 201 and created the ticket 5
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:38Z"
    firstAttemptTime: "2026-12-31T07:15:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:38Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:38Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:38Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:38Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 5@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:38Z"
    sentTime: "2026-12-31T07:15:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4eca6bff-341d-4482-bb52-76628f21351c
    name: tracked-closing-overdue-1-b774de5b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
    uid: 6d980608-50c6-4794-9b9f-12e73f37c3d0
  spec:
    idempotencyKey: work-item:4eca6bff-341d-4482-bb52-76628f21351c:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701279,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-closing"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-closing -n released --due 2026-12-31T07:14:39Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-closing -n released --due 2026-12-31T07:14:39Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-closing -n released --due 2026-12-31T07:14:39Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-closing'
      format: Slack
    payloadDigest: sha256:ce7783dd70e8d3e4d3b712e3feacfc348d3dc6c568be11ae7f9f7f43a9ce1b4c
    providerName: editing
    transition: Overdue
    transitionTime: "2026-12-31T07:15:38Z"
    workItemRef:
      name: tracked-closing
      uid: 4eca6bff-341d-4482-bb52-76628f21351c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:39Z"
    firstAttemptTime: "2026-12-31T07:15:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:38Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:38Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
    retryStartTime: "2026-12-31T07:15:38Z"
    sentTime: "2026-12-31T07:15:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    name: tracked-completed-cleared-1-1-a82c6218
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    uid: 428891c0-a2a5-4af0-8eb5-7bedab13900b
  spec:
    idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701277,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-completed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796137200.000003/#ops@1796137200.000003
    payloadDigest: sha256:601a16425dc95a6e0a0615e7c5334b581006dbbc76783fd350fc5bc923f9c64f
    providerName: editing
    transition: Cleared
    transitionTime: "2026-12-31T07:15:39Z"
    workItemRef:
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:41Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:41Z"
    firstAttemptTime: "2026-12-31T07:15:40Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:41Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:40Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:41Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:40Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2026-12-31T07:15:40Z"
    sentTime: "2026-12-31T07:15:41Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    name: tracked-completed-cleared-1-1-d3563b5e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    uid: bf161b08-1a6c-4d51-b356-cfd55d539c0a
  spec:
    idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-completed"}'
      contentType: application/json
      format: Ticket
      replyTo: 3@ee2fb5d3
    payloadDigest: sha256:18d9176a03f68b0ed772fe2ba2e559f568554cc1994647920965f19ac46f2e6d
    providerName: tickets
    transition: Cleared
    transitionTime: "2026-12-31T07:15:39Z"
    workItemRef:
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: the receiver returned HTTP 200 and updated the ticket 3
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:39Z"
    firstAttemptTime: "2026-12-31T07:15:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:39Z"
    sentTime: "2026-12-31T07:15:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    name: tracked-completed-overdue-1-10a89cd0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    uid: eaf32a38-5edd-42f0-aed4-841c8154eee2
  spec:
    idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701277,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-completed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-completed -n released --due 2026-12-31T07:14:37Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-completed -n released --due 2026-12-31T07:14:37Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-completed -n released --due 2026-12-31T07:14:37Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-completed'
      format: Slack
    payloadDigest: sha256:78bd44ec1dfeb44a69fee36327c7dd001bab7a77a443469ac8e99cd4f99f1bb8
    providerName: editing
    transition: Overdue
    transitionTime: "2026-12-31T07:15:36Z"
    workItemRef:
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:37Z"
    firstAttemptTime: "2026-12-31T07:15:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:37Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:36Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:37Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:36Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2026-12-31T07:15:36Z"
    sentTime: "2026-12-31T07:15:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    name: tracked-completed-overdue-1-930fd460
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
    uid: 457ba228-28f5-4694-9947-5fbb1b3499da
  spec:
    idempotencyKey: work-item:e7663ca4-1508-460f-b2ad-f466fc47bf45:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-completed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:0b0469d575a97f1be4c8431d9339a72aa13415fc893505fc9e4cbb9706f60b63
    providerName: tickets
    transition: Overdue
    transitionTime: "2026-12-31T07:15:36Z"
    workItemRef:
      name: tracked-completed
      uid: e7663ca4-1508-460f-b2ad-f466fc47bf45
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:36Z"
      message: the receiver returned HTTP 201 and created the ticket 3
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:36Z"
    firstAttemptTime: "2026-12-31T07:15:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:36Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:36Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:36Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:36Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:36Z"
    sentTime: "2026-12-31T07:15:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 55036e11-a6bb-43dd-88e8-2a0d2539fb11
    name: tracked-held-overdue-1-6d1b75f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-held
      uid: 55036e11-a6bb-43dd-88e8-2a0d2539fb11
    uid: ede6aac1-c9f0-4b96-a3eb-2b7d3cdcc24a
  spec:
    idempotencyKey: work-item:55036e11-a6bb-43dd-88e8-2a0d2539fb11:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-held"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:096ac236bcbe891ba6b7eb9da91f3e5d13c05627ca8245453694e171e1be6eb6
    providerName: tickets
    transition: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: tracked-held
      uid: 55036e11-a6bb-43dd-88e8-2a0d2539fb11
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-6d1b75f5`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-6d1b75f5`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2026-12-31T07:15:42Z"
    firstAttemptTime: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2026-12-31T07:15:42Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2026-12-31T07:15:42Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2026-12-31T07:15:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
    name: tracked-open-overdue-1-09e56c86
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
    uid: a1c0d3ce-066a-4e64-9716-9c850d887527
  spec:
    idempotencyKey: work-item:71c374c6-70fd-46e3-919c-47a1deb10e8a:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-open"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:5b222d7933c04b4d3a85fa6722745df4a9ab843241f37571e8ac57c345af7710
    providerName: tickets
    transition: Overdue
    transitionTime: "2026-12-31T07:15:34Z"
    workItemRef:
      name: tracked-open
      uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:34Z"
      message: the receiver returned HTTP 201 and created the ticket 1
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:34Z"
    firstAttemptTime: "2026-12-31T07:15:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:34Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:34Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:34Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:34Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 1@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:34Z"
    sentTime: "2026-12-31T07:15:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
    name: tracked-open-overdue-1-a19d080f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
    uid: 64135e85-3e5a-42c6-8d22-c89baaa15422
  spec:
    idempotencyKey: work-item:71c374c6-70fd-46e3-919c-47a1deb10e8a:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-open","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-open","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701275,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-open"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-open -n released --due 2026-12-31T07:14:35Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-open -n released --due 2026-12-31T07:14:35Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-open -n released --due 2026-12-31T07:14:35Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-open'
      format: Slack
    payloadDigest: sha256:5402443be2015e4e7daf10e73abf36cc82dc903abc356a64cf3791d712694ee4
    providerName: editing
    transition: Overdue
    transitionTime: "2026-12-31T07:15:34Z"
    workItemRef:
      name: tracked-open
      uid: 71c374c6-70fd-46e3-919c-47a1deb10e8a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:35Z"
    firstAttemptTime: "2026-12-31T07:15:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:35Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:34Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:35Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:34Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
    retryStartTime: "2026-12-31T07:15:34Z"
    sentTime: "2026-12-31T07:15:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
    name: tracked-pending-overdue-1-7a3b9cbe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
    uid: 98e36709-cd86-47e1-90c1-579d2f995005
  spec:
    idempotencyKey: work-item:cff4ac35-f127-4e99-a0a8-e4f0eec10b5c:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-pending","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701283,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-pending -n released --due 2026-12-31T07:14:43Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-pending -n released --due 2026-12-31T07:14:43Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-pending -n released --due 2026-12-31T07:14:43Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-pending'
      format: Slack
    payloadDigest: sha256:54a868d792e0fb172bed390c40959c71ac1914775d914425130b064f41fc1430
    providerName: editing
    transition: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: tracked-pending
      uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:42Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
    name: tracked-pending-overdue-1-b34f1de4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
    uid: 363dd428-e8bf-4e42-bcdc-b94863ba9362
  spec:
    idempotencyKey: work-item:cff4ac35-f127-4e99-a0a8-e4f0eec10b5c:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-pending"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:63c5db02c1a2febe8069bff95bd2927cb9734c4c2647d29abcf976e95b90b6de
    providerName: tickets
    transition: Overdue
    transitionTime: "2026-12-31T07:15:42Z"
    workItemRef:
      name: tracked-pending
      uid: cff4ac35-f127-4e99-a0a8-e4f0eec10b5c
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:15:42Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    name: tracked-renewed-cleared-1-1-498aa445
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    uid: 026536bb-9197-41f9-8d21-15ec46e8203a
  spec:
    idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-renewed"}'
      contentType: application/json
      format: Ticket
      replyTo: 4@ee2fb5d3
    payloadDigest: sha256:c4c9ea01f5555694fe3e5a73933da01586d21e3a6ec4acd49b902c2916d88b2a
    providerName: tickets
    transition: Cleared
    transitionTime: "2026-12-31T07:15:39Z"
    workItemRef:
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:39Z"
      message: the receiver returned HTTP 200 and updated the ticket 4
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:39Z"
    firstAttemptTime: "2026-12-31T07:15:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:39Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:39Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:39Z"
    sentTime: "2026-12-31T07:15:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    name: tracked-renewed-cleared-1-1-627fe098
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    uid: a8866d62-193d-440e-911e-18b445abe1e5
  spec:
    idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nNext due:
        Friday, 31 December 2027, 07:14 UTC\nCompleted by: admin\nWork item: released/tracked-renewed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796144400.000004/#ops@1796144400.000004
    payloadDigest: sha256:0e22b6f29b0383ace06203add793fc5e64c98c32ac06552471f794536aead816
    providerName: editing
    transition: Cleared
    transitionTime: "2026-12-31T07:15:39Z"
    workItemRef:
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:42Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:42Z"
    firstAttemptTime: "2026-12-31T07:15:41Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:41Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:42Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:41Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2026-12-31T07:15:41Z"
    sentTime: "2026-12-31T07:15:42Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    name: tracked-renewed-overdue-1-c74ea232
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    uid: acae8c97-6078-46d8-949d-01af4f5fee35
  spec:
    idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-renewed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:7e9e8c376b8ec2e4391a0a1f0cfc5a1de202e65a4408dfe2f2d32bcf41d90fa9
    providerName: tickets
    transition: Overdue
    transitionTime: "2026-12-31T07:15:37Z"
    workItemRef:
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:37Z"
      message: the receiver returned HTTP 201 and created the ticket 4
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:37Z"
    firstAttemptTime: "2026-12-31T07:15:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:37Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:37Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:37Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:37Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@ee2fb5d3
    retryStartTime: "2026-12-31T07:15:37Z"
    sentTime: "2026-12-31T07:15:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:15:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    name: tracked-renewed-overdue-1-c7cffcda
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
    uid: 2f97202b-1485-4b37-b527-686d92776128
  spec:
    idempotencyKey: work-item:983a3dbe-c39e-45b6-9bfb-912294904b46:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798701278,"format":"{date_long},
        {time}","fallback":"Thursday, 31 December 2026, 07:14 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-renewed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-renewed -n released --due 2026-12-31T07:14:38Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-renewed -n released --due 2026-12-31T07:14:38Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-renewed -n released --due 2026-12-31T07:14:38Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-renewed'
      format: Slack
    payloadDigest: sha256:a37b98a9fa5144335a5a6c3fb4820339f966467eef22378ae971105aff4a4074
    providerName: editing
    transition: Overdue
    transitionTime: "2026-12-31T07:15:37Z"
    workItemRef:
      name: tracked-renewed
      uid: 983a3dbe-c39e-45b6-9bfb-912294904b46
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:38Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-31T07:15:38Z"
    firstAttemptTime: "2026-12-31T07:15:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:15:38Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:37Z"
    lastAttempt:
      finishTime: "2026-12-31T07:15:38Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-31T07:15:37Z"
    observedCorrectionTime: "2026-12-31T07:15:34Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2026-12-31T07:15:37Z"
    sentTime: "2026-12-31T07:15:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 36462acf-9138-49c3-b6cd-7a2e04ec7a43
    name: waits-for-failing-overdue-1-8174d2cc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-failing
      uid: 36462acf-9138-49c3-b6cd-7a2e04ec7a43
    uid: 872bbe73-1b92-4295-a687-548ff86d398c
  spec:
    idempotencyKey: work-item:36462acf-9138-49c3-b6cd-7a2e04ec7a43:status:Overdue:1:failing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:36462acf-9138-49c3-b6cd-7a2e04ec7a43:status:Overdue:1:failing","source":"/namespaces/released/workitems/waits-for-failing","type":"dev.workitem.overdue.v1","subject":"waits-for-failing","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-failing","uid":"36462acf-9138-49c3-b6cd-7a2e04ec7a43","title":"Do
        waits-for-failing","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-failing","shortID":"8174d2cc592f31b392575709"}}'
      format: Webhook
    payloadDigest: sha256:3104935a560942260628799abddd3841ce6b5a291ef2e51930a5599b68b38878
    providerName: failing
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-failing
      uid: 36462acf-9138-49c3-b6cd-7a2e04ec7a43
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "True"
      type: Reconciling
    firstAttemptTime: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-31T07:17:02Z"
    - finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 2
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-31T07:17:08Z"
    - finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-31T07:17:14Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-31T07:17:14Z"
    nextAttemptTime: "2026-12-31T07:17:20Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fc93c61d-ee81-4b63-8444-78b20a8eabcf
    name: waits-for-gone-overdue-1-50d8dc5b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone
      uid: fc93c61d-ee81-4b63-8444-78b20a8eabcf
    uid: 0a0d8d29-0c2d-4474-8f10-bf6cc8138da5
  spec:
    idempotencyKey: work-item:fc93c61d-ee81-4b63-8444-78b20a8eabcf:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:fc93c61d-ee81-4b63-8444-78b20a8eabcf:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone","type":"dev.workitem.overdue.v1","subject":"waits-for-gone","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone","uid":"fc93c61d-ee81-4b63-8444-78b20a8eabcf","title":"Do
        waits-for-gone","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone","shortID":"50d8dc5b43e9a9fc7a2d6840"}}'
      format: Webhook
    payloadDigest: sha256:761b50d9bfb855dc1f18714de3f9b48ef50bf13c7b94b5a44911d963589b4969
    providerName: gone
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-gone
      uid: fc93c61d-ee81-4b63-8444-78b20a8eabcf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:17:02Z"
    firstAttemptTime: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2026-12-31T07:17:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2026-12-31T07:17:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7012bde2-2ee3-4aaa-ab10-3acaa34bed06
    name: waits-for-gone-too-overdue-1-cf604361
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone-too
      uid: 7012bde2-2ee3-4aaa-ab10-3acaa34bed06
    uid: 733c374a-386d-409a-9c69-9be3dc085719
  spec:
    idempotencyKey: work-item:7012bde2-2ee3-4aaa-ab10-3acaa34bed06:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7012bde2-2ee3-4aaa-ab10-3acaa34bed06:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone-too","type":"dev.workitem.overdue.v1","subject":"waits-for-gone-too","time":"2026-12-31T07:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone-too","uid":"7012bde2-2ee3-4aaa-ab10-3acaa34bed06","title":"Do
        waits-for-gone-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone-too","shortID":"cf604361925b5d8084bdf1f4"}}'
      format: Webhook
    payloadDigest: sha256:3b09a29a54c0d9bc580811931d3bfdb250c150986ef5c3fc99f028c24dedf4d1
    providerName: gone
    transition: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    workItemRef:
      name: waits-for-gone-too
      uid: 7012bde2-2ee3-4aaa-ab10-3acaa34bed06
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:17:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d0b8996b-ee82-4451-940b-9ab5512d83c8
    name: waits-for-holding-overdue-1-be00e1e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-holding
      uid: d0b8996b-ee82-4451-940b-9ab5512d83c8
    uid: ce6f021b-a9e2-4c28-a98b-950824031c72
  spec:
    idempotencyKey: work-item:d0b8996b-ee82-4451-940b-9ab5512d83c8:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d0b8996b-ee82-4451-940b-9ab5512d83c8:status:Overdue:1:holding","source":"/namespaces/released/workitems/waits-for-holding","type":"dev.workitem.overdue.v1","subject":"waits-for-holding","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-holding","uid":"d0b8996b-ee82-4451-940b-9ab5512d83c8","title":"Do
        waits-for-holding","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-holding","shortID":"be00e1e879169e723a15e927"}}'
      format: Webhook
    payloadDigest: sha256:4d7cc121240f4afb89fd2d3301245d02616317042a5c7c20be2e4eb4476eaf3a
    providerName: holding
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-holding
      uid: d0b8996b-ee82-4451-940b-9ab5512d83c8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-be00e1e8`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-be00e1e8
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-be00e1e8`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-be00e1e8
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2026-12-31T07:17:02Z"
    firstAttemptTime: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-31T07:17:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-31T07:17:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 01981014-4e50-44b6-8dab-319495ed1b31
    name: waits-for-limited-overdue-1-6ce032bc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-limited
      uid: 01981014-4e50-44b6-8dab-319495ed1b31
    uid: a1331f7a-4b2b-4908-8fc2-7e21fe3ef4b8
  spec:
    idempotencyKey: work-item:01981014-4e50-44b6-8dab-319495ed1b31:status:Overdue:1:limited
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:01981014-4e50-44b6-8dab-319495ed1b31:status:Overdue:1:limited","source":"/namespaces/released/workitems/waits-for-limited","type":"dev.workitem.overdue.v1","subject":"waits-for-limited","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-limited","uid":"01981014-4e50-44b6-8dab-319495ed1b31","title":"Do
        waits-for-limited","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-limited","shortID":"6ce032bcf3b6abf83f3f7f68"}}'
      format: Webhook
    payloadDigest: sha256:dcf08eec278907e384f2ced0396d4bdc74548cc33a83b6e81a2726e184f3580b
    providerName: limited
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-limited
      uid: 01981014-4e50-44b6-8dab-319495ed1b31
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "True"
      type: Reconciling
    firstAttemptTime: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 1
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-31T07:17:02Z"
    - finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 2
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-31T07:17:08Z"
    - finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-31T07:17:14Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-31T07:17:14Z"
    nextAttemptTime: "2026-12-31T07:17:20Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 17009e54-2e6d-4a99-966f-25a7fe559fd7
    name: waits-for-not-found-overdue-1-ca7e3ab2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found
      uid: 17009e54-2e6d-4a99-966f-25a7fe559fd7
    uid: 4fa08d4b-364f-46e5-a73c-9ec270f994fb
  spec:
    idempotencyKey: work-item:17009e54-2e6d-4a99-966f-25a7fe559fd7:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:17009e54-2e6d-4a99-966f-25a7fe559fd7:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found","uid":"17009e54-2e6d-4a99-966f-25a7fe559fd7","title":"Do
        waits-for-not-found","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found","shortID":"ca7e3ab2ac4ef23255dde250"}}'
      format: Webhook
    payloadDigest: sha256:959128d61b2112200e97f199f90d9872dce6dee4af4e27e75933b7571a16bb93
    providerName: not-found
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-not-found
      uid: 17009e54-2e6d-4a99-966f-25a7fe559fd7
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2026-12-31T07:17:14Z"
    firstAttemptTime: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-31T07:17:02Z"
    - finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-31T07:17:14Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-31T07:17:14Z"
    nextAttemptTime: "2026-12-31T07:17:20Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d0530e23-363b-401e-af28-37f09a2da87d
    name: waits-for-not-found-too-overdue-1-7eb6c91a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found-too
      uid: d0530e23-363b-401e-af28-37f09a2da87d
    uid: bb95b67a-ec96-41e4-ba4d-90978c3e5782
  spec:
    idempotencyKey: work-item:d0530e23-363b-401e-af28-37f09a2da87d:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d0530e23-363b-401e-af28-37f09a2da87d:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found-too","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found-too","time":"2026-12-31T07:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found-too","uid":"d0530e23-363b-401e-af28-37f09a2da87d","title":"Do
        waits-for-not-found-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found-too","shortID":"7eb6c91a1ff20872db9d09eb"}}'
      format: Webhook
    payloadDigest: sha256:9ea8ccae30a096e584176dc5ff78da435d51751d1894166f42b9e8f82ba10de3
    providerName: not-found
    transition: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    workItemRef:
      name: waits-for-not-found-too
      uid: d0530e23-363b-401e-af28-37f09a2da87d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:17:08Z"
    firstAttemptTime: "2026-12-31T07:17:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-31T07:17:08Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-31T07:17:08Z"
    nextAttemptTime: "2026-12-31T07:17:14Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-31T07:17:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0f356016-75d9-4d8c-bb06-575e8186ebb8
    name: waits-for-refusing-overdue-1-1d4bde33
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-refusing
      uid: 0f356016-75d9-4d8c-bb06-575e8186ebb8
    uid: 918ea1b0-a4f3-4156-ba73-95263ae569f0
  spec:
    idempotencyKey: work-item:0f356016-75d9-4d8c-bb06-575e8186ebb8:status:Overdue:1:refusing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0f356016-75d9-4d8c-bb06-575e8186ebb8:status:Overdue:1:refusing","source":"/namespaces/released/workitems/waits-for-refusing","type":"dev.workitem.overdue.v1","subject":"waits-for-refusing","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-refusing","uid":"0f356016-75d9-4d8c-bb06-575e8186ebb8","title":"Do
        waits-for-refusing","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-refusing","shortID":"1d4bde330433292fbece978d"}}'
      format: Webhook
    payloadDigest: sha256:9e2c2a8e4926166b43a9a713a2980e9074957b6253ca2c06a9dbadbb36d96955
    providerName: refusing
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-refusing
      uid: 0f356016-75d9-4d8c-bb06-575e8186ebb8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-1d4bde33`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the item
        becomes overdue again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:07Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-1d4bde33`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the item
        becomes overdue again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2026-12-31T07:17:07Z"
    firstAttemptTime: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:17:02Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-31T07:17:02Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b818b7dc-675a-4ee4-a9db-3f8fea07283b
    name: waits-for-silent-overdue-1-d6c5bca3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent
      uid: b818b7dc-675a-4ee4-a9db-3f8fea07283b
    uid: 7d84781e-a533-4868-9661-d03b3e0f1cb0
  spec:
    idempotencyKey: work-item:b818b7dc-675a-4ee4-a9db-3f8fea07283b:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b818b7dc-675a-4ee4-a9db-3f8fea07283b:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent","type":"dev.workitem.overdue.v1","subject":"waits-for-silent","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent","uid":"b818b7dc-675a-4ee4-a9db-3f8fea07283b","title":"Do
        waits-for-silent","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent","shortID":"d6c5bca33e233e8ca67d3c53"}}'
      format: Webhook
    payloadDigest: sha256:615f4ee4734c6065b7ca1b7bf20321765205bcecbe2041890446264cd82e5ff6
    providerName: silent
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-silent
      uid: b818b7dc-675a-4ee4-a9db-3f8fea07283b
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 85e09863-43f6-4bf5-bead-992f685aa5cf
    name: waits-for-silent-too-overdue-1-d96537bb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent-too
      uid: 85e09863-43f6-4bf5-bead-992f685aa5cf
    uid: 00ee0c0b-7b30-44b2-8b19-ce50bf3eae30
  spec:
    idempotencyKey: work-item:85e09863-43f6-4bf5-bead-992f685aa5cf:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:85e09863-43f6-4bf5-bead-992f685aa5cf:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent-too","type":"dev.workitem.overdue.v1","subject":"waits-for-silent-too","time":"2026-12-31T07:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent-too","uid":"85e09863-43f6-4bf5-bead-992f685aa5cf","title":"Do
        waits-for-silent-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent-too","shortID":"d96537bb607f0e817a759628"}}'
      format: Webhook
    payloadDigest: sha256:94076e83c03d1efc67645d37c1d039159d49685c9a834f6f686f3f4f4f0a9e50
    providerName: silent
    transition: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    workItemRef:
      name: waits-for-silent-too
      uid: 85e09863-43f6-4bf5-bead-992f685aa5cf
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f8ce2cdb-569e-4673-aa7f-ad42552842e1
    name: waits-for-suspended-overdue-1-75a4c207
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended
      uid: f8ce2cdb-569e-4673-aa7f-ad42552842e1
    uid: b9ad62b7-9b36-41e1-a217-4bf082e0cd6e
  spec:
    idempotencyKey: work-item:f8ce2cdb-569e-4673-aa7f-ad42552842e1:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f8ce2cdb-569e-4673-aa7f-ad42552842e1:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended","uid":"f8ce2cdb-569e-4673-aa7f-ad42552842e1","title":"Do
        waits-for-suspended","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended","shortID":"75a4c207192d0589a2eab92b"}}'
      format: Webhook
    payloadDigest: sha256:e01ce11a1787ff7f30b1aba61e275ac2ca95a13ef95d160d1389ec7452297fb2
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-suspended
      uid: f8ce2cdb-569e-4673-aa7f-ad42552842e1
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e5a33a18-ef9b-4423-9ef6-bd77394179b3
    name: waits-for-suspended-too-overdue-1-4a8f6df1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended-too
      uid: e5a33a18-ef9b-4423-9ef6-bd77394179b3
    uid: 33bfc524-5d67-458f-bc7b-d6c43f53db9c
  spec:
    idempotencyKey: work-item:e5a33a18-ef9b-4423-9ef6-bd77394179b3:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e5a33a18-ef9b-4423-9ef6-bd77394179b3:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended-too","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended-too","time":"2026-12-31T07:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended-too","uid":"e5a33a18-ef9b-4423-9ef6-bd77394179b3","title":"Do
        waits-for-suspended-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended-too","shortID":"4a8f6df1df8a8db1f4e6ba2b"}}'
      format: Webhook
    payloadDigest: sha256:cc072afefea7797a27f0c7dc924aafcfa3c94ceab184464a12a316feb911173b
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-31T07:17:03Z"
    workItemRef:
      name: waits-for-suspended-too
      uid: e5a33a18-ef9b-4423-9ef6-bd77394179b3
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:17:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2a3a5b0d-3290-485f-986e-521be5d491a4
    name: waits-for-unauthorized-overdue-1-a8341956
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized
      uid: 2a3a5b0d-3290-485f-986e-521be5d491a4
    uid: 45cf773c-35d6-41e2-a7d9-e0be7f2a63b3
  spec:
    idempotencyKey: work-item:2a3a5b0d-3290-485f-986e-521be5d491a4:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2a3a5b0d-3290-485f-986e-521be5d491a4:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized","uid":"2a3a5b0d-3290-485f-986e-521be5d491a4","title":"Do
        waits-for-unauthorized","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized","shortID":"a83419561d192b8aed63f6ff"}}'
      format: Webhook
    payloadDigest: sha256:c0ed3d505870f6641b342fe18fd800348ec4f98d00b8be3e6d928df1ab1c2365
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-unauthorized
      uid: 2a3a5b0d-3290-485f-986e-521be5d491a4
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2026-12-31T07:17:14Z"
    firstAttemptTime: "2026-12-31T07:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:02Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-31T07:17:02Z"
    - finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-31T07:17:14Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:14Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-31T07:17:14Z"
    nextAttemptTime: "2026-12-31T07:17:20Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-31T07:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-31T07:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9fb1ccee-d2ad-4a89-b39f-ae0c69bba313
    name: waits-for-unauthorized-too-overdue-1-dca93548
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized-too
      uid: 9fb1ccee-d2ad-4a89-b39f-ae0c69bba313
    uid: 0ac9f514-3621-482f-9fb2-3457dcaabd1e
  spec:
    idempotencyKey: work-item:9fb1ccee-d2ad-4a89-b39f-ae0c69bba313:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9fb1ccee-d2ad-4a89-b39f-ae0c69bba313:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized-too","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized-too","time":"2026-12-31T07:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized-too","uid":"9fb1ccee-d2ad-4a89-b39f-ae0c69bba313","title":"Do
        waits-for-unauthorized-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-31T07:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized-too","shortID":"dca93548ec21c99c5d3afc38"}}'
      format: Webhook
    payloadDigest: sha256:74ebc49f7af555d72f2cca016a82a83e8da0c0020ab1a6a66f3d711be8e76d15
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2026-12-31T07:17:02Z"
    workItemRef:
      name: waits-for-unauthorized-too
      uid: 9fb1ccee-d2ad-4a89-b39f-ae0c69bba313
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-31T07:17:02Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-31T07:17:08Z"
    firstAttemptTime: "2026-12-31T07:17:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-31T07:17:08Z"
    lastAttempt:
      finishTime: "2026-12-31T07:17:08Z"
      holder: vm_7d869f55-1672-4d21-b6e8-f56f204dab33
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-31T07:17:08Z"
    nextAttemptTime: "2026-12-31T07:17:14Z"
    observedCorrectionTime: "2026-12-31T07:13:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-31T07:17:08Z"
