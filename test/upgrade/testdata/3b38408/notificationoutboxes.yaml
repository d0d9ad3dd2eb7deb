- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7ad24dbf-5133-4466-82e4-cefc26f47bd7
    name: abandoned-overdue-1-ab3c2e00
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: abandoned
      uid: 7ad24dbf-5133-4466-82e4-cefc26f47bd7
    uid: d0cf5e2a-7e23-4e39-ab09-f1d31b42bb83
  spec:
    idempotencyKey: work-item:7ad24dbf-5133-4466-82e4-cefc26f47bd7:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7ad24dbf-5133-4466-82e4-cefc26f47bd7:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/abandoned","type":"dev.workitem.overdue.v1","subject":"abandoned","time":"2026-12-27T12:17:13Z","datacontenttype":"application/json","data":{"namespace":"released","name":"abandoned","uid":"7ad24dbf-5133-4466-82e4-cefc26f47bd7","title":"Do
        abandoned","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:14Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do abandoned"}}'
      format: Webhook
    payloadDigest: sha256:849e33550af8d7a3d00f715260cb9f8be878dfff3c1f5abb5f1840dcd31551e7
    providerName: rejecting
    transition: Overdue
    transitionTime: "2026-12-27T12:17:13Z"
    workItemRef:
      name: abandoned
      uid: 7ad24dbf-5133-4466-82e4-cefc26f47bd7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:13Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: Abandoned
      status: "False"
      type: Delivered
    decision:
      action: Abandon
      by: ada
      reason: They were called.
      time: "2026-12-27T12:17:18Z"
    finishedTime: "2026-12-27T12:17:18Z"
    firstAttemptTime: "2026-12-27T12:17:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:13Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:17:13Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:13Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:17:13Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Superseded
    retryStartTime: "2026-12-27T12:17:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
    name: cancelled-overdue-1-146c5c17
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
    uid: 9aa1cb28-e0fd-4dff-8e1f-277b6b775843
  spec:
    idempotencyKey: work-item:aae127f2-85df-4b7f-bc83-06aa55f609d3:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:aae127f2-85df-4b7f-bc83-06aa55f609d3:status:Overdue:1:plain","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"aae127f2-85df-4b7f-bc83-06aa55f609d3","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled"}}'
      format: Webhook
    payloadDigest: sha256:79c3fa71e39ab4b8f2d76836383dfd7414e921419b729537930a3ae8f06568ad
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: cancelled
      uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
    name: cancelled-overdue-1-a065c48f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
    uid: 600ad3c3-9409-427b-9d99-4988477107d7
  spec:
    idempotencyKey: work-item:aae127f2-85df-4b7f-bc83-06aa55f609d3:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:aae127f2-85df-4b7f-bc83-06aa55f609d3:status:Overdue:1:accepting","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"aae127f2-85df-4b7f-bc83-06aa55f609d3","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled"}}'
      format: Webhook
    payloadDigest: sha256:091a07c4a5e4a4906f2252f26ce81824fb42bb92a1825c0132436bb492ab282a
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: cancelled
      uid: aae127f2-85df-4b7f-bc83-06aa55f609d3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-pending-cleared-deletion-7004e105ed49-1-3e729345
    namespace: released
    uid: 1c603199-7e48-42ca-828a-96caf8b2a3c0
  spec:
    idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Cleared-deletion-7004e105ed49:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:452b42df04d25d25ff0326ad8a5178ffbcba15ae4e7a9d48bf8cd0c54bd87c86
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: 'dormant: resolves the incident work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    name: channels-pending-overdue-1-53639c05
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    uid: 052cd2ad-2fe9-4e2c-aab2-e8926c8e65f0
  spec:
    idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-pending","text":"Overdue: Do channels-pending\n\nDue:
        Sunday, 27 December 2026, 12:15 UTC\nPriority: Normal\nWork item: released/channels-pending\n\nAcknowledge:\nkubectl
        workitem ack channels-pending -n released --due 2026-12-27T12:15:29Z --for
        24h\n\nSnooze:\nkubectl workitem snooze channels-pending -n released --due
        2026-12-27T12:15:29Z --for 2h\n\nMark as done:\nkubectl workitem complete
        channels-pending -n released --due 2026-12-27T12:15:29Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-pending</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Sunday, 27 December 2026, 12:15 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-pending</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-pending -n released --due 2026-12-27T12:15:29Z --for
        24h</pre>\n<p style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-pending -n released --due 2026-12-27T12:15:29Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-pending -n released --due 2026-12-27T12:15:29Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Email
    payloadDigest: sha256:51744509afb413799c71fab4b84b78290019eadab7f5ab6edf24aa776929b26c
    providerName: mail
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:28Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    name: channels-pending-overdue-1-7004e105
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    uid: e1774a85-e4dc-4fc0-90ae-6d705a422298
  spec:
    idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-pending","source":"released/channels-pending","severity":"warning","timestamp":"2026-12-27T12:16:28Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-pending -n released --due 2026-12-27T12:15:29Z --for
        24h","Due":"Sunday, 27 December 2026, 12:15 UTC","Mark as done":"kubectl workitem
        complete channels-pending -n released --due 2026-12-27T12:15:29Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-pending -n released --due 2026-12-27T12:15:29Z --for
        2h","Work item":"released/channels-pending"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:d28836f3e410d95b3792fc20e8fa7f04b3940716b4edbb685016ce59926d5aa4
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:28Z"
    guarantee: EffectivelyOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    name: channels-pending-overdue-1-9ff3c41e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    uid: 5cbd1dc2-8c3e-4fb7-a9c7-bd980279208a
  spec:
    idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-pending","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-pending","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-pending","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Sunday, 27 December 2026, 12:15
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-pending"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-pending
        -n released --due 2026-12-27T12:15:29Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-pending
        -n released --due 2026-12-27T12:15:29Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-pending -n released --due 2026-12-27T12:15:29Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: MicrosoftTeams
    payloadDigest: sha256:ea0a296916350715cedbf2ce6a95d38dac96356ef7d67c37d891a160701dedf0
    providerName: teams
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:28Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    name: channels-pending-overdue-1-d28d9d2e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
    uid: 1f35829d-310a-4278-bbdb-c11639114add
  spec:
    idempotencyKey: work-item:3a0e0339-f3c1-4334-a516-ff730e3293f3:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-pending","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1798373729,"format":"{date_long}, {time}","fallback":"Sunday,
        27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/channels-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-pending -n released --due 2026-12-27T12:15:29Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-pending -n released --due 2026-12-27T12:15:29Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-pending -n released --due 2026-12-27T12:15:29Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Slack
    payloadDigest: sha256:c53c3890c7947cf2e91ad3cdd5f3dd18c70f780c6dd9c310be98eff2cd59894d
    providerName: slack
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: channels-pending
      uid: 3a0e0339-f3c1-4334-a516-ff730e3293f3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:28Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-sent-cleared-deletion-4ca74a37ddb6-1-008d7541
    namespace: released
    uid: 58b271cd-91d6-4e36-a794-56afdae2f764
  spec:
    idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Cleared-deletion-4ca74a37ddb6:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:adc13e2c40e6956d317c27edc2ca2bb6d3c52a1daa9c1704c6cd1d19db69ff64
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: 'dormant: resolves the incident work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:pager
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
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    name: channels-sent-overdue-1-04ca2f09
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    uid: ee5907ad-7c83-405b-959a-550e9064ac74
  spec:
    idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-sent","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-sent","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373726,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/channels-sent"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-sent -n released --due 2026-12-27T12:15:26Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-sent -n released --due 2026-12-27T12:15:26Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-sent -n released --due 2026-12-27T12:15:26Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Slack
    payloadDigest: sha256:52085fa4f4b475798d57049921e51d745a93b5428317a7bc330bac3d12ee345a
    providerName: slack
    transition: Overdue
    transitionTime: "2026-12-27T12:16:25Z"
    workItemRef:
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: 'the receiver returned HTTP 200: ok'
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:25Z"
    firstAttemptTime: "2026-12-27T12:16:25Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:25Z"
    sentTime: "2026-12-27T12:16:25Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    name: channels-sent-overdue-1-4ca74a37
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    uid: a8ad1237-2ca8-4f07-b917-73454c2e7d38
  spec:
    idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-sent","source":"released/channels-sent","severity":"warning","timestamp":"2026-12-27T12:16:25Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-sent -n released --due 2026-12-27T12:15:26Z --for 24h","Due":"Sunday,
        27 December 2026, 12:15 UTC","Mark as done":"kubectl workitem complete channels-sent
        -n released --due 2026-12-27T12:15:26Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-sent -n released --due 2026-12-27T12:15:26Z --for
        2h","Work item":"released/channels-sent"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:e2ffb4ad31a66cf730949477f1cd6671456843ab3c3ee8fb5939a6af8317728a
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-27T12:16:25Z"
    workItemRef:
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:25Z"
    firstAttemptTime: "2026-12-27T12:16:25Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-27T12:16:25Z"
    sentTime: "2026-12-27T12:16:25Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    name: channels-sent-overdue-1-5ec7ba4a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    uid: 826ca03a-71be-4e04-bb9f-844c40d6e45a
  spec:
    idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-sent","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-sent","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-sent","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Sunday, 27 December 2026, 12:15
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-sent"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-sent
        -n released --due 2026-12-27T12:15:26Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-sent
        -n released --due 2026-12-27T12:15:26Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-sent -n released --due 2026-12-27T12:15:26Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: MicrosoftTeams
    payloadDigest: sha256:0d28be89bd006b9d8f90380be67ec86e915410c24d79eae2b352fb33a185bd23
    providerName: teams
    transition: Overdue
    transitionTime: "2026-12-27T12:16:25Z"
    workItemRef:
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:25Z"
    firstAttemptTime: "2026-12-27T12:16:25Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:25Z"
    sentTime: "2026-12-27T12:16:25Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    name: channels-sent-overdue-1-a5269193
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
    uid: 9694dc90-b6be-46c6-a68e-c40adfc78897
  spec:
    idempotencyKey: work-item:465ea0d8-14e4-4cf1-80a8-55c5638962ce:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-sent","text":"Overdue: Do channels-sent\n\nDue:
        Sunday, 27 December 2026, 12:15 UTC\nPriority: Normal\nWork item: released/channels-sent\n\nAcknowledge:\nkubectl
        workitem ack channels-sent -n released --due 2026-12-27T12:15:26Z --for 24h\n\nSnooze:\nkubectl
        workitem snooze channels-sent -n released --due 2026-12-27T12:15:26Z --for
        2h\n\nMark as done:\nkubectl workitem complete channels-sent -n released --due
        2026-12-27T12:15:26Z\n","html":"<!doctype html>\n<html lang=\"en\">\n<head>\n<meta
        charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<meta
        name=\"color-scheme\" content=\"light dark\">\n<title>Work item</title>\n</head>\n<body
        style=\"margin:0\">\n<div style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c62828\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-sent</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Sunday, 27 December 2026, 12:15 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-sent</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-sent -n released --due 2026-12-27T12:15:26Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-sent -n released --due 2026-12-27T12:15:26Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-sent -n released --due 2026-12-27T12:15:26Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Email
    payloadDigest: sha256:75f781cdafa5393ba475d8b0960911c99200c972e9cf94dac1d347d142fd3ba5
    providerName: mail
    transition: Overdue
    transitionTime: "2026-12-27T12:16:25Z"
    workItemRef:
      name: channels-sent
      uid: 465ea0d8-14e4-4cf1-80a8-55c5638962ce
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: the mail server replied 250 2.0.0 queued as 4711
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:25Z"
    firstAttemptTime: "2026-12-27T12:16:25Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: <work-item.465ea0d8-14e4-4cf1-80a8-55c5638962ce.status.Overdue.1.mail@example.com>
    retryStartTime: "2026-12-27T12:16:25Z"
    sentTime: "2026-12-27T12:16:25Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71
    name: cm-acknowledged-2026-12-27-cf489e9d-overdue-1-0e88c7de
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-acknowledged-2026-12-27-cf489e9d
      uid: f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71
    uid: c164741d-2f37-41af-835e-9f57061b5a0a
  spec:
    idempotencyKey: work-item:f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-acknowledged-2026-12-27-cf489e9d","type":"dev.workitem.overdue.v1","subject":"cm-acknowledged-2026-12-27-cf489e9d","time":"2026-12-27T12:16:34Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-acknowledged-2026-12-27-cf489e9d","uid":"f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71","title":"Renew
        cm-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:34Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-acknowledged"}}'
      format: Webhook
    payloadDigest: sha256:b1a20394b8481f6b6cdf3c84ba1e2e8385f7fb283807bf147ac042dd166a8b3a
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:34Z"
    workItemRef:
      name: cm-acknowledged-2026-12-27-cf489e9d
      uid: f197d8d4-9d3f-49cf-bbfb-c6f96dd9ab71
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:34Z"
    firstAttemptTime: "2026-12-27T12:16:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:34Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:34Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:34Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:34Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:34Z"
    sentTime: "2026-12-27T12:16:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 326b2062-d631-4020-ae56-68a268952851
    name: cm-cancelled-2026-12-27-aa23dcac-cleared-1-1-46dd5de7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2026-12-27-aa23dcac
      uid: 326b2062-d631-4020-ae56-68a268952851
    uid: af0c520f-0073-4567-ad64-94be4868b9ce
  spec:
    idempotencyKey: work-item:326b2062-d631-4020-ae56-68a268952851:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:326b2062-d631-4020-ae56-68a268952851:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2026-12-27-aa23dcac","type":"dev.workitem.cleared.v1","subject":"cm-cancelled-2026-12-27-aa23dcac","time":"2026-12-27T12:16:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2026-12-27-aa23dcac","uid":"326b2062-d631-4020-ae56-68a268952851","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:36Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:326b2062-d631-4020-ae56-68a268952851:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-cancelled"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:92540148ac80c3286e15ec671a802160ca3a9e7011e47564e200d7218829ada1
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-27T12:16:36Z"
    workItemRef:
      name: cm-cancelled-2026-12-27-aa23dcac
      uid: 326b2062-d631-4020-ae56-68a268952851
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:36Z"
    firstAttemptTime: "2026-12-27T12:16:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:36Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:36Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:36Z"
    sentTime: "2026-12-27T12:16:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 326b2062-d631-4020-ae56-68a268952851
    name: cm-cancelled-2026-12-27-aa23dcac-overdue-1-d8435fdd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2026-12-27-aa23dcac
      uid: 326b2062-d631-4020-ae56-68a268952851
    uid: 2e535916-0e1e-4f7d-a44d-e7e62f9a2918
  spec:
    idempotencyKey: work-item:326b2062-d631-4020-ae56-68a268952851:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:326b2062-d631-4020-ae56-68a268952851:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2026-12-27-aa23dcac","type":"dev.workitem.overdue.v1","subject":"cm-cancelled-2026-12-27-aa23dcac","time":"2026-12-27T12:16:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2026-12-27-aa23dcac","uid":"326b2062-d631-4020-ae56-68a268952851","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:36Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-cancelled"}}'
      format: Webhook
    payloadDigest: sha256:0cfc0e4523228a581e3ee405e769d91768b8d3954225f5a54eafdf1ffff1e6ae
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:36Z"
    workItemRef:
      name: cm-cancelled-2026-12-27-aa23dcac
      uid: 326b2062-d631-4020-ae56-68a268952851
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:36Z"
    firstAttemptTime: "2026-12-27T12:16:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:36Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:36Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:36Z"
    sentTime: "2026-12-27T12:16:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
    name: cm-completed-2026-12-27-0d66f4e1-cleared-1-1-5d82fcc4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2026-12-27-0d66f4e1
      uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
    uid: 8276ef6b-883f-4ddc-9ffc-1c3b535f5bab
  spec:
    idempotencyKey: work-item:02c8e4c1-de87-47af-9a69-880c79ae340a:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:02c8e4c1-de87-47af-9a69-880c79ae340a:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-completed-2026-12-27-0d66f4e1","type":"dev.workitem.cleared.v1","subject":"cm-completed-2026-12-27-0d66f4e1","time":"2026-12-27T12:16:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2026-12-27-0d66f4e1","uid":"02c8e4c1-de87-47af-9a69-880c79ae340a","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:35Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Completed","clears":["work-item:02c8e4c1-de87-47af-9a69-880c79ae340a:status:Overdue:1:tracker"],"headline":"Completed:
        Renew cm-completed","completedBy":"admin"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:e8b9210b2922a94e1f26b16bd15d418f5d3d90ee43b6877d3a60aea619983209
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-27T12:16:36Z"
    workItemRef:
      name: cm-completed-2026-12-27-0d66f4e1
      uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:36Z"
    firstAttemptTime: "2026-12-27T12:16:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:36Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:36Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:36Z"
    sentTime: "2026-12-27T12:16:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
    name: cm-completed-2026-12-27-0d66f4e1-overdue-1-83b3343c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2026-12-27-0d66f4e1
      uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
    uid: 737185c2-344b-4ad2-b2a3-ffdd02e28c37
  spec:
    idempotencyKey: work-item:02c8e4c1-de87-47af-9a69-880c79ae340a:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:02c8e4c1-de87-47af-9a69-880c79ae340a:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-completed-2026-12-27-0d66f4e1","type":"dev.workitem.overdue.v1","subject":"cm-completed-2026-12-27-0d66f4e1","time":"2026-12-27T12:16:35Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2026-12-27-0d66f4e1","uid":"02c8e4c1-de87-47af-9a69-880c79ae340a","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:35Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-completed"}}'
      format: Webhook
    payloadDigest: sha256:a7435fa3af577b0bf1e445fc556406ed4f2adba3601dadab4779573931bc10d8
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:35Z"
    workItemRef:
      name: cm-completed-2026-12-27-0d66f4e1
      uid: 02c8e4c1-de87-47af-9a69-880c79ae340a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:35Z"
    firstAttemptTime: "2026-12-27T12:16:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:35Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:35Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:35Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:35Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:35Z"
    sentTime: "2026-12-27T12:16:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:44Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ccea4039-a49e-44c2-8022-5f73a70bde73
    name: cm-deleted-2026-12-27-add7fa52-cleared-1-1-6c0f525e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2026-12-27-add7fa52
      uid: ccea4039-a49e-44c2-8022-5f73a70bde73
    uid: 566eb504-fe4f-418f-9869-7338bb434670
  spec:
    idempotencyKey: work-item:ccea4039-a49e-44c2-8022-5f73a70bde73:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ccea4039-a49e-44c2-8022-5f73a70bde73:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2026-12-27-add7fa52","type":"dev.workitem.cleared.v1","subject":"cm-deleted-2026-12-27-add7fa52","time":"2026-12-27T12:16:44Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2026-12-27-add7fa52","uid":"ccea4039-a49e-44c2-8022-5f73a70bde73","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:38Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:ccea4039-a49e-44c2-8022-5f73a70bde73:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-deleted"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:c436a96d47a082b58025c688a49bc8099b1d020f87cc98cd74d3905d8511b561
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-27T12:16:44Z"
    workItemRef:
      name: cm-deleted-2026-12-27-add7fa52
      uid: ccea4039-a49e-44c2-8022-5f73a70bde73
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:44Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ccea4039-a49e-44c2-8022-5f73a70bde73
    name: cm-deleted-2026-12-27-add7fa52-overdue-1-1500a84d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2026-12-27-add7fa52
      uid: ccea4039-a49e-44c2-8022-5f73a70bde73
    uid: 152a8ffa-ec98-4b8b-a77b-ec2f2fd7a847
  spec:
    idempotencyKey: work-item:ccea4039-a49e-44c2-8022-5f73a70bde73:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ccea4039-a49e-44c2-8022-5f73a70bde73:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2026-12-27-add7fa52","type":"dev.workitem.overdue.v1","subject":"cm-deleted-2026-12-27-add7fa52","time":"2026-12-27T12:16:38Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2026-12-27-add7fa52","uid":"ccea4039-a49e-44c2-8022-5f73a70bde73","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:38Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-deleted"}}'
      format: Webhook
    payloadDigest: sha256:225d22fbaa31ca024bbd95096e53e70ee6f7994b48d28da2f46a9c5e31437040
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:38Z"
    workItemRef:
      name: cm-deleted-2026-12-27-add7fa52
      uid: ccea4039-a49e-44c2-8022-5f73a70bde73
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:38Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:38Z"
    firstAttemptTime: "2026-12-27T12:16:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:38Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:38Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:38Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:38Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:38Z"
    sentTime: "2026-12-27T12:16:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d
    name: cm-earlier-template-overdue-2026-12-27-1a5bcaaa-overdue-1-4cd60025
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-earlier-template-overdue-2026-12-27-1a5bcaaa
      uid: c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d
    uid: 62b3e1b7-245d-40fa-9f25-c06c4e399230
  spec:
    idempotencyKey: work-item:c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-earlier-template-overdue-2026-12-27-1a5bcaaa","type":"dev.workitem.overdue.v1","subject":"cm-earlier-template-overdue-2026-12-27-1a5bcaaa","time":"2026-12-27T12:16:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-earlier-template-overdue-2026-12-27-1a5bcaaa","uid":"c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d","title":"Renew
        cm-earlier-template-overdue","description":"","assignee":"ada","priority":"Normal","dueTime":"2026-12-27T11:16:33Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-earlier-template-overdue"}}'
      format: Webhook
    payloadDigest: sha256:f1c924c97e511d6d4372f2fe75697d2c2a887d3109f446470f323f5d779dce60
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:33Z"
    workItemRef:
      name: cm-earlier-template-overdue-2026-12-27-1a5bcaaa
      uid: c1fcb38e-db46-4ca3-9e68-f5f8c5ee584d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:33Z"
    firstAttemptTime: "2026-12-27T12:16:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:33Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:33Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:33Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:33Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:33Z"
    sentTime: "2026-12-27T12:16:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
    name: cm-moved-2026-12-27-ccf127c0-cleared-1-1-90e65d0d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2026-12-27-ccf127c0
      uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
    uid: 97d31633-e79d-465a-b2cd-79b6a722a02d
  spec:
    idempotencyKey: work-item:4f0e462e-5451-4a42-b914-ab1d222ee042:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4f0e462e-5451-4a42-b914-ab1d222ee042:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-2026-12-27-ccf127c0","type":"dev.workitem.cleared.v1","subject":"cm-moved-2026-12-27-ccf127c0","time":"2026-12-27T12:16:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2026-12-27-ccf127c0","uid":"4f0e462e-5451-4a42-b914-ab1d222ee042","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-03-27T12:16:37Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:4f0e462e-5451-4a42-b914-ab1d222ee042:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:af1ae1f64073bca269b66e8c3aa3a2cdfe0bb3623003c206d877360228340903
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-27T12:16:37Z"
    workItemRef:
      name: cm-moved-2026-12-27-ccf127c0
      uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:37Z"
    firstAttemptTime: "2026-12-27T12:16:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:37Z"
    sentTime: "2026-12-27T12:16:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
    name: cm-moved-2026-12-27-ccf127c0-overdue-1-4af27706
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2026-12-27-ccf127c0
      uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
    uid: 4c8f594a-f13e-4016-a69d-aa4c885bae91
  spec:
    idempotencyKey: work-item:4f0e462e-5451-4a42-b914-ab1d222ee042:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4f0e462e-5451-4a42-b914-ab1d222ee042:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-2026-12-27-ccf127c0","type":"dev.workitem.overdue.v1","subject":"cm-moved-2026-12-27-ccf127c0","time":"2026-12-27T12:16:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2026-12-27-ccf127c0","uid":"4f0e462e-5451-4a42-b914-ab1d222ee042","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:37Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved"}}'
      format: Webhook
    payloadDigest: sha256:8cacf0a0be62ad59495a060175adf95e51bd592e570909ee266f36275389209b
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:37Z"
    workItemRef:
      name: cm-moved-2026-12-27-ccf127c0
      uid: 4f0e462e-5451-4a42-b914-ab1d222ee042
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:37Z"
    firstAttemptTime: "2026-12-27T12:16:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:37Z"
    sentTime: "2026-12-27T12:16:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
    name: cm-moved-completed-2026-12-27-e890f973-cleared-1-1-8adf2e83
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2026-12-27-e890f973
      uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
    uid: 226093da-5f22-44bc-bafa-da04e54b5bf4
  spec:
    idempotencyKey: work-item:105d6ce1-fd68-4fe5-a405-1a0a85e63d08:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:105d6ce1-fd68-4fe5-a405-1a0a85e63d08:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2026-12-27-e890f973","type":"dev.workitem.cleared.v1","subject":"cm-moved-completed-2026-12-27-e890f973","time":"2026-12-27T12:16:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2026-12-27-e890f973","uid":"105d6ce1-fd68-4fe5-a405-1a0a85e63d08","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-03-27T12:16:37Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:105d6ce1-fd68-4fe5-a405-1a0a85e63d08:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved-completed"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:92918fc7b8e8ea68afe528f1221178d81d03b2facca3146059b880a6b5fd17f9
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-27T12:16:37Z"
    workItemRef:
      name: cm-moved-completed-2026-12-27-e890f973
      uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:37Z"
    firstAttemptTime: "2026-12-27T12:16:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:37Z"
    sentTime: "2026-12-27T12:16:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
    name: cm-moved-completed-2026-12-27-e890f973-overdue-1-c9381a2d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2026-12-27-e890f973
      uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
    uid: ace5de7b-b735-4f3f-b1ff-74b4ef6f6626
  spec:
    idempotencyKey: work-item:105d6ce1-fd68-4fe5-a405-1a0a85e63d08:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:105d6ce1-fd68-4fe5-a405-1a0a85e63d08:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2026-12-27-e890f973","type":"dev.workitem.overdue.v1","subject":"cm-moved-completed-2026-12-27-e890f973","time":"2026-12-27T12:16:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2026-12-27-e890f973","uid":"105d6ce1-fd68-4fe5-a405-1a0a85e63d08","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:37Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved-completed"}}'
      format: Webhook
    payloadDigest: sha256:fb7b2e54d0c038c39ba93cd9c708cae0ced43a76d6fe0843825282ce53481847
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:37Z"
    workItemRef:
      name: cm-moved-completed-2026-12-27-e890f973
      uid: 105d6ce1-fd68-4fe5-a405-1a0a85e63d08
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:37Z"
    firstAttemptTime: "2026-12-27T12:16:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:37Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:37Z"
    sentTime: "2026-12-27T12:16:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d
    name: cm-overdue-2026-12-27-a1c47947-overdue-1-224126bc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-overdue-2026-12-27-a1c47947
      uid: f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d
    uid: a8a0da5e-8894-4648-b2ac-0f7452adb5e6
  spec:
    idempotencyKey: work-item:f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-overdue-2026-12-27-a1c47947","type":"dev.workitem.overdue.v1","subject":"cm-overdue-2026-12-27-a1c47947","time":"2026-12-27T12:16:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-overdue-2026-12-27-a1c47947","uid":"f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d","title":"Renew
        cm-overdue","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:33Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-overdue"}}'
      format: Webhook
    payloadDigest: sha256:ed94d769b1e736b4b8388ce549d941923ea0c984d3a35eff51f67fef6359babe
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:33Z"
    workItemRef:
      name: cm-overdue-2026-12-27-a1c47947
      uid: f9ddfbb6-b4f2-4b71-a966-5f8bbcfd456d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:33Z"
    firstAttemptTime: "2026-12-27T12:16:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:33Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:33Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:33Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:33Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:33Z"
    sentTime: "2026-12-27T12:16:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 17fdeac6-6b59-403c-a5be-9cf558754aed
    name: cm-reassigned-2026-12-27-9c6b1ece-overdue-1-2f62dd74
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reassigned-2026-12-27-9c6b1ece
      uid: 17fdeac6-6b59-403c-a5be-9cf558754aed
    uid: 916eb790-1bf5-4998-b250-10506f8be730
  spec:
    idempotencyKey: work-item:17fdeac6-6b59-403c-a5be-9cf558754aed:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:17fdeac6-6b59-403c-a5be-9cf558754aed:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-reassigned-2026-12-27-9c6b1ece","type":"dev.workitem.overdue.v1","subject":"cm-reassigned-2026-12-27-9c6b1ece","time":"2026-12-27T12:16:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reassigned-2026-12-27-9c6b1ece","uid":"17fdeac6-6b59-403c-a5be-9cf558754aed","title":"Renew
        cm-reassigned","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:36Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-reassigned"}}'
      format: Webhook
    payloadDigest: sha256:1c5e60a28af9432c1738e41177f726a5af9db9e0b9df6e9848a924d922f4b0cd
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:36Z"
    workItemRef:
      name: cm-reassigned-2026-12-27-9c6b1ece
      uid: 17fdeac6-6b59-403c-a5be-9cf558754aed
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:37Z"
    firstAttemptTime: "2026-12-27T12:16:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:37Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:36Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:36Z"
    sentTime: "2026-12-27T12:16:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8f6a701f-913d-4cd0-8455-0736455d7db3
    name: cm-reminded-2026-12-30-1310ec50-reminder-604800-1798588800-1-17fd3223
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reminded-2026-12-30-1310ec50
      uid: 8f6a701f-913d-4cd0-8455-0736455d7db3
    uid: 17b64b5f-74e9-406f-94d9-699918969a64
  spec:
    idempotencyKey: work-item:8f6a701f-913d-4cd0-8455-0736455d7db3:status:Reminder-604800-1798588800:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8f6a701f-913d-4cd0-8455-0736455d7db3:status:Reminder-604800-1798588800:1:tracker","source":"/namespaces/released/workitems/cm-reminded-2026-12-30-1310ec50","type":"dev.workitem.reminder.v1","subject":"cm-reminded-2026-12-30-1310ec50","time":"2026-12-27T12:16:34Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reminded-2026-12-30-1310ec50","uid":"8f6a701f-913d-4cd0-8455-0736455d7db3","title":"Renew
        cm-reminded","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-30T00:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        30 December 2026, 00:00 UTC: Renew cm-reminded"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:19a8bbf320302ffde81b81aa40712a5d43cb47836e0058bf8892d51a7d29111f
    providerName: tracker
    transition: Reminder
    transitionTime: "2026-12-27T12:16:34Z"
    workItemRef:
      name: cm-reminded-2026-12-30-1310ec50
      uid: 8f6a701f-913d-4cd0-8455-0736455d7db3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:34Z"
    firstAttemptTime: "2026-12-27T12:16:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:34Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:34Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:34Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:34Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:34Z"
    sentTime: "2026-12-27T12:16:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 865eb762-038d-46d4-81eb-4a68bab86942
    name: cm-snoozed-2026-12-27-49c58e28-cleared-1-1-eaefe4c3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2026-12-27-49c58e28
      uid: 865eb762-038d-46d4-81eb-4a68bab86942
    uid: ac691d16-26a3-4252-9bb8-b12c497a83c0
  spec:
    idempotencyKey: work-item:865eb762-038d-46d4-81eb-4a68bab86942:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:865eb762-038d-46d4-81eb-4a68bab86942:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2026-12-27-49c58e28","type":"dev.workitem.cleared.v1","subject":"cm-snoozed-2026-12-27-49c58e28","time":"2026-12-27T12:16:35Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2026-12-27-49c58e28","uid":"865eb762-038d-46d4-81eb-4a68bab86942","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:34Z","snoozedUntil":"2026-12-28T12:16:35Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Snoozed","clears":["work-item:865eb762-038d-46d4-81eb-4a68bab86942:status:Overdue:1:tracker"],"headline":"Snoozed:
        Renew cm-snoozed"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:7ff5350655523c322dc32157f72ccc9b33b640418c3376d16e2715b43c0c96ea
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-27T12:16:35Z"
    workItemRef:
      name: cm-snoozed-2026-12-27-49c58e28
      uid: 865eb762-038d-46d4-81eb-4a68bab86942
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:35Z"
    firstAttemptTime: "2026-12-27T12:16:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:35Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:35Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:35Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:35Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:35Z"
    sentTime: "2026-12-27T12:16:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 865eb762-038d-46d4-81eb-4a68bab86942
    name: cm-snoozed-2026-12-27-49c58e28-overdue-1-18fa6e62
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2026-12-27-49c58e28
      uid: 865eb762-038d-46d4-81eb-4a68bab86942
    uid: e9794223-fd12-4b76-8a69-28f449cb787c
  spec:
    idempotencyKey: work-item:865eb762-038d-46d4-81eb-4a68bab86942:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:865eb762-038d-46d4-81eb-4a68bab86942:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2026-12-27-49c58e28","type":"dev.workitem.overdue.v1","subject":"cm-snoozed-2026-12-27-49c58e28","time":"2026-12-27T12:16:34Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2026-12-27-49c58e28","uid":"865eb762-038d-46d4-81eb-4a68bab86942","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:34Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-snoozed"}}'
      format: Webhook
    payloadDigest: sha256:ce9ae76053566c17c1fcab86776f65ffd3f80ca141a1b59af9d7cdb834a1d9ed
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:34Z"
    workItemRef:
      name: cm-snoozed-2026-12-27-49c58e28
      uid: 865eb762-038d-46d4-81eb-4a68bab86942
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:34Z"
    firstAttemptTime: "2026-12-27T12:16:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:34Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:34Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:34Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:34Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:34Z"
    sentTime: "2026-12-27T12:16:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:39Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
    name: cm-withdrawn-2026-12-27-3f9b064c-cleared-1-1-e51a0230
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2026-12-27-3f9b064c
      uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
    uid: e9100d0c-fa3b-4143-99d4-35986d2334c8
  spec:
    idempotencyKey: work-item:11390f84-33b3-4411-8979-9bdb8b6e98b9:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:11390f84-33b3-4411-8979-9bdb8b6e98b9:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2026-12-27-3f9b064c","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-2026-12-27-3f9b064c","time":"2026-12-27T12:16:39Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2026-12-27-3f9b064c","uid":"11390f84-33b3-4411-8979-9bdb8b6e98b9","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:38Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:11390f84-33b3-4411-8979-9bdb8b6e98b9:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:cfacf9b66685dd3e4dc7874b11048dac6304cc0ff9087b1857987ea47f396b29
    providerName: tracker
    transition: Cleared
    transitionTime: "2026-12-27T12:16:39Z"
    workItemRef:
      name: cm-withdrawn-2026-12-27-3f9b064c
      uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:39Z"
      message: the receiver returned HTTP 400; a replay sends the same 762 bytes,
        so fix the receiver first
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: the receiver returned HTTP 400; a replay sends the same 762 bytes,
        so fix the receiver first
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2026-12-27T12:16:44Z"
    firstAttemptTime: "2026-12-27T12:16:39Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:39Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:16:39Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:39Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:16:39Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2026-12-27T12:16:39Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:38Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
    name: cm-withdrawn-2026-12-27-3f9b064c-overdue-1-05f3d92e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2026-12-27-3f9b064c
      uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
    uid: 9b12834f-6ded-46bc-9d05-3254f5fe1b0a
  spec:
    idempotencyKey: work-item:11390f84-33b3-4411-8979-9bdb8b6e98b9:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:11390f84-33b3-4411-8979-9bdb8b6e98b9:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2026-12-27-3f9b064c","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-2026-12-27-3f9b064c","time":"2026-12-27T12:16:38Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2026-12-27-3f9b064c","uid":"11390f84-33b3-4411-8979-9bdb8b6e98b9","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2026-12-27T11:16:38Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn"}}'
      format: Webhook
    payloadDigest: sha256:bc55668a661e8179bb51d16c6ed171156c7afc98499c0580eaa79aadc578da0a
    providerName: tracker
    transition: Overdue
    transitionTime: "2026-12-27T12:16:38Z"
    workItemRef:
      name: cm-withdrawn-2026-12-27-3f9b064c
      uid: 11390f84-33b3-4411-8979-9bdb8b6e98b9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:38Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:38Z"
    firstAttemptTime: "2026-12-27T12:16:38Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:38Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:38Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:38Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:38Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:38Z"
    sentTime: "2026-12-27T12:16:38Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
    name: completed-overdue-1-2840284e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
    uid: ae904ba8-6d85-47d6-8475-76870431fa35
  spec:
    idempotencyKey: work-item:8b8f28df-b693-4e45-bfe1-88c08ffaca4e:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8b8f28df-b693-4e45-bfe1-88c08ffaca4e:status:Overdue:1:plain","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"8b8f28df-b693-4e45-bfe1-88c08ffaca4e","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed"}}'
      format: Webhook
    payloadDigest: sha256:48a1b658153b0eab52474685a168dfe555a0024755c1d2b244a798edae6e30d9
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: completed
      uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
    name: completed-overdue-1-bea9a577
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
    uid: 5207a52f-8e89-48f6-a424-e9ca48f33daa
  spec:
    idempotencyKey: work-item:8b8f28df-b693-4e45-bfe1-88c08ffaca4e:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8b8f28df-b693-4e45-bfe1-88c08ffaca4e:status:Overdue:1:accepting","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"8b8f28df-b693-4e45-bfe1-88c08ffaca4e","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed"}}'
      format: Webhook
    payloadDigest: sha256:ee59e5c76bd64aa665f122cfbb1707519f435afc794cd340a38bf1e2fa298890
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: completed
      uid: 8b8f28df-b693-4e45-bfe1-88c08ffaca4e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3
    name: completed-unheard-overdue-1-52da9d1f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed-unheard
      uid: baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3
    uid: 4a19d3f4-3a35-4fdf-93d3-2d0d59984140
  spec:
    idempotencyKey: work-item:baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3:status:Overdue:1:suspended","source":"/namespaces/released/workitems/completed-unheard","type":"dev.workitem.overdue.v1","subject":"completed-unheard","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed-unheard","uid":"baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3","title":"Do
        completed-unheard","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed-unheard"}}'
      format: Webhook
    payloadDigest: sha256:40e23d27bdcf35b35746198568688413a69ac09fcc13f4f03f0b78e28ff9048c
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: completed-unheard
      uid: baf0a15f-e64d-4ecd-aa21-0ca3fb8d30a3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the WorkItem was completed
      observedGeneration: 1
      reason: WorkItemCompleted
      status: "False"
      type: Delivered
    finishedTime: "2026-12-27T12:17:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Superseded
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d3e2181e-bf1b-410b-b511-aaabf290db9d
    name: digest-pending-20261227t1217-overdue-1-7ff5453e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-pending-20261227t1217
      uid: d3e2181e-bf1b-410b-b511-aaabf290db9d
    uid: b9b7b81b-488c-424a-87cd-e4e7dce986b6
  spec:
    idempotencyKey: work-item:d3e2181e-bf1b-410b-b511-aaabf290db9d:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d3e2181e-bf1b-410b-b511-aaabf290db9d:status:Overdue:1:suspended","source":"/namespaces/released/workitems/digest-pending-20261227t1217","type":"dev.workitem.overdue.v1","subject":"digest-pending-20261227t1217","time":"2026-12-27T12:17:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-pending-20261227t1217","uid":"d3e2181e-bf1b-410b-b511-aaabf290db9d","title":"Review
        access: 30 overdue, 8 due within 7 days, 2 snoozed","description":"Overdue
        (30)\n• Do repeated (repeated, due Sat 26 Dec 12:16)\n• Renew cm-earlier-template-overdue
        (cm-earlier-template-overdue-2026-12-27-1a5bcaaa, due Sun 27 Dec 11:16, ada)\n•
        Renew cm-overdue (cm-overdue-2026-12-27-a1c47947, due Sun 27 Dec 11:16, ada)\n•
        Renew cm-acknowledged (cm-acknowledged-2026-12-27-cf489e9d, due Sun 27 Dec
        11:16, ada, acknowledged)\n• Renew cm-reassigned (cm-reassigned-2026-12-27-9c6b1ece,
        due Sun 27 Dec 11:16, bob)\n• Do restored-acknowledged (restored-acknowledged,
        due Sun 27 Dec 12:15, acknowledged)\n• Do restored-incident (restored-incident,
        due Sun 27 Dec 12:15)\n• Do restored-last (restored-last, due Sun 27 Dec 12:15)\n•
        Do restored-held (restored-held, due Sun 27 Dec 12:15)\n• Do restored-pending
        (restored-pending, due Sun 27 Dec 12:15)\n• Do escalated (escalated, due Sun
        27 Dec 12:15)\n• Do overdue (overdue, due Sun 27 Dec 12:15)\n• Do unheard
        (unheard, due Sun 27 Dec 12:15)\n• Do plugin-ack-expired (plugin-ack-expired,
        due Sun 27 Dec 12:15)\n• Do plugin-acknowledged (plugin-acknowledged, due
        Sun 27 Dec 12:15, acknowledged)\n• Do channels-sent (channels-sent, due Sun
        27 Dec 12:15)\n• Do incident-acknowledged (incident-acknowledged, due Sun
        27 Dec 12:15, acknowledged)\n• Do channels-pending (channels-pending, due
        Sun 27 Dec 12:15)\n• Do grouping-0 (grouping-0, due Sun 27 Dec 12:15)\n• Do
        grouping-1 (grouping-1, due Sun 27 Dec 12:15)\n• Do grouping-2 (grouping-2,
        due Sun 27 Dec 12:15)\n• Do grouping-3 (grouping-3, due Sun 27 Dec 12:15)\n•
        Do grouping-4 (grouping-4, due Sun 27 Dec 12:15)\n• Do grouping-5 (grouping-5,
        due Sun 27 Dec 12:15)\n• Do grouping-6 (grouping-6, due Sun 27 Dec 12:15)\n•
        Do grouping-7 (grouping-7, due Sun 27 Dec 12:15)\n• Do grouping-8 (grouping-8,
        due Sun 27 Dec 12:15)\n• Do grouping-9 (grouping-9, due Sun 27 Dec 12:15)\n•
        Review access (missed-20261227t1216, due Sun 27 Dec 12:16)\n• Do snoozed-twice
        (snoozed-twice, due Sun 27 Dec 12:16)\n\nDue within 7 days (8)\n• Do open
        (open, due Sun 27 Dec 13:16)\n• Do snoozed (snoozed, due Sun 27 Dec 13:16)\n•
        Do reopened (reopened, due Sun 27 Dec 13:16)\n• Do reminded (reminded, due
        Tue 29 Dec 12:16)\n• Do plugin-reopened (plugin-reopened, due Tue 29 Dec 12:16,
        bob)\n• Renew cm-reminded (cm-reminded-2026-12-30-1310ec50, due Wed 30 Dec
        00:00, ada)\n• Review access (started-open-20261230t0800, due Wed 30 Dec 08:00,
        ada)\n• Review access (run-early-20261230t0900, due Wed 30 Dec 09:00)\n\nSnoozed
        (2)\n• Renew cm-snoozed (cm-snoozed-2026-12-27-49c58e28, due Sun 27 Dec 11:16,
        ada, snoozed until Mon 28 Dec 12:16)\n• Do plugin-snoozed (plugin-snoozed,
        due Sun 27 Dec 12:15, snoozed until Mon 28 Dec 12:16)\n\nAs of Sun 27 Dec
        2026 12:17 (UTC).","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:17:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 30 overdue, 8 due within 7 days, 2 snoozed","digest":true}}'
      format: Webhook
    payloadDigest: sha256:a23777f69990a25b8219855e15eebdddc6956be871a91326ef26fe8093715c46
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-27T12:17:00Z"
    workItemRef:
      name: digest-pending-20261227t1217
      uid: d3e2181e-bf1b-410b-b511-aaabf290db9d
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:17:00Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ddaf3dd8-0827-4678-bb36-9eb303a3f249
    name: digest-sent-20261227t1217-overdue-1-29f4c419
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-sent-20261227t1217
      uid: ddaf3dd8-0827-4678-bb36-9eb303a3f249
    uid: c726b3b4-1766-4e4d-bc7a-efa53b88233b
  spec:
    idempotencyKey: work-item:ddaf3dd8-0827-4678-bb36-9eb303a3f249:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ddaf3dd8-0827-4678-bb36-9eb303a3f249:status:Overdue:1:plain","source":"/namespaces/released/workitems/digest-sent-20261227t1217","type":"dev.workitem.overdue.v1","subject":"digest-sent-20261227t1217","time":"2026-12-27T12:17:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-sent-20261227t1217","uid":"ddaf3dd8-0827-4678-bb36-9eb303a3f249","title":"Review
        access: 30 overdue, 8 due within 7 days, 2 snoozed","description":"Overdue
        (30)\n• Do repeated (repeated, due Sat 26 Dec 12:16)\n• Renew cm-earlier-template-overdue
        (cm-earlier-template-overdue-2026-12-27-1a5bcaaa, due Sun 27 Dec 11:16, ada)\n•
        Renew cm-overdue (cm-overdue-2026-12-27-a1c47947, due Sun 27 Dec 11:16, ada)\n•
        Renew cm-acknowledged (cm-acknowledged-2026-12-27-cf489e9d, due Sun 27 Dec
        11:16, ada, acknowledged)\n• Renew cm-reassigned (cm-reassigned-2026-12-27-9c6b1ece,
        due Sun 27 Dec 11:16, bob)\n• Do restored-acknowledged (restored-acknowledged,
        due Sun 27 Dec 12:15, acknowledged)\n• Do restored-incident (restored-incident,
        due Sun 27 Dec 12:15)\n• Do restored-last (restored-last, due Sun 27 Dec 12:15)\n•
        Do restored-held (restored-held, due Sun 27 Dec 12:15)\n• Do restored-pending
        (restored-pending, due Sun 27 Dec 12:15)\n• Do escalated (escalated, due Sun
        27 Dec 12:15)\n• Do overdue (overdue, due Sun 27 Dec 12:15)\n• Do unheard
        (unheard, due Sun 27 Dec 12:15)\n• Do plugin-ack-expired (plugin-ack-expired,
        due Sun 27 Dec 12:15)\n• Do plugin-acknowledged (plugin-acknowledged, due
        Sun 27 Dec 12:15, acknowledged)\n• Do channels-sent (channels-sent, due Sun
        27 Dec 12:15)\n• Do incident-acknowledged (incident-acknowledged, due Sun
        27 Dec 12:15, acknowledged)\n• Do channels-pending (channels-pending, due
        Sun 27 Dec 12:15)\n• Do grouping-0 (grouping-0, due Sun 27 Dec 12:15)\n• Do
        grouping-1 (grouping-1, due Sun 27 Dec 12:15)\n• Do grouping-2 (grouping-2,
        due Sun 27 Dec 12:15)\n• Do grouping-3 (grouping-3, due Sun 27 Dec 12:15)\n•
        Do grouping-4 (grouping-4, due Sun 27 Dec 12:15)\n• Do grouping-5 (grouping-5,
        due Sun 27 Dec 12:15)\n• Do grouping-6 (grouping-6, due Sun 27 Dec 12:15)\n•
        Do grouping-7 (grouping-7, due Sun 27 Dec 12:15)\n• Do grouping-8 (grouping-8,
        due Sun 27 Dec 12:15)\n• Do grouping-9 (grouping-9, due Sun 27 Dec 12:15)\n•
        Review access (missed-20261227t1216, due Sun 27 Dec 12:16)\n• Do snoozed-twice
        (snoozed-twice, due Sun 27 Dec 12:16)\n\nDue within 7 days (8)\n• Do open
        (open, due Sun 27 Dec 13:16)\n• Do snoozed (snoozed, due Sun 27 Dec 13:16)\n•
        Do reopened (reopened, due Sun 27 Dec 13:16)\n• Do reminded (reminded, due
        Tue 29 Dec 12:16)\n• Do plugin-reopened (plugin-reopened, due Tue 29 Dec 12:16,
        bob)\n• Renew cm-reminded (cm-reminded-2026-12-30-1310ec50, due Wed 30 Dec
        00:00, ada)\n• Review access (started-open-20261230t0800, due Wed 30 Dec 08:00,
        ada)\n• Review access (run-early-20261230t0900, due Wed 30 Dec 09:00)\n\nSnoozed
        (2)\n• Renew cm-snoozed (cm-snoozed-2026-12-27-49c58e28, due Sun 27 Dec 11:16,
        ada, snoozed until Mon 28 Dec 12:16)\n• Do plugin-snoozed (plugin-snoozed,
        due Sun 27 Dec 12:15, snoozed until Mon 28 Dec 12:16)\n\nAs of Sun 27 Dec
        2026 12:17 (UTC).","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:17:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        access: 30 overdue, 8 due within 7 days, 2 snoozed","digest":true}}'
      format: Webhook
    payloadDigest: sha256:97bfbc7315ae79aad128d406a6c14196c67edf0090aea172af494c682aad4f4b
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:17:00Z"
    workItemRef:
      name: digest-sent-20261227t1217
      uid: ddaf3dd8-0827-4678-bb36-9eb303a3f249
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:17:00Z"
    firstAttemptTime: "2026-12-27T12:17:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:00Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:17:00Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:00Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:17:00Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:17:00Z"
    sentTime: "2026-12-27T12:17:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 756c26bf-6de4-4449-b133-97fb6b867320
    name: escalated-escalated-1-1-e25b9209
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 756c26bf-6de4-4449-b133-97fb6b867320
    uid: e3320c2d-513d-42ad-b09d-911ddc36d92f
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.escalated.v1","subject":"escalated","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"756c26bf-6de4-4449-b133-97fb6b867320","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, overdue: Do escalated"}}'
      format: Webhook
    payloadDigest: sha256:0d2fb6bc6477d17e1c44b5e6e843d0a865326dfde4afa17085fa849287da6b1c
    providerName: plain
    transition: Escalated
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: escalated
      uid: 756c26bf-6de4-4449-b133-97fb6b867320
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 756c26bf-6de4-4449-b133-97fb6b867320
    name: escalated-overdue-1-33b5f3da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 756c26bf-6de4-4449-b133-97fb6b867320
    uid: ce30681b-83ab-4d8b-ae4e-f29e5d8a2ecc
  spec:
    idempotencyKey: work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Overdue:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"756c26bf-6de4-4449-b133-97fb6b867320","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated"}}'
      format: Webhook
    payloadDigest: sha256:65c17c4786f92397a5263be4bbf3ab5faa9ffa4b6d6eced3f6afd9a0849c4613
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: escalated
      uid: 756c26bf-6de4-4449-b133-97fb6b867320
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 756c26bf-6de4-4449-b133-97fb6b867320
    name: escalated-overdue-1-c893b5af
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: 756c26bf-6de4-4449-b133-97fb6b867320
    uid: 483f2e89-ead2-475a-aaef-2b8ebe73db9c
  spec:
    idempotencyKey: work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:756c26bf-6de4-4449-b133-97fb6b867320:status:Overdue:1:accepting","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"756c26bf-6de4-4449-b133-97fb6b867320","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated"}}'
      format: Webhook
    payloadDigest: sha256:586cc432c5d3af12ff95f51a8b11a456a4dacb3644394b21589e66baa7ab7933
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: escalated
      uid: 756c26bf-6de4-4449-b133-97fb6b867320
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0d13daf8-b0af-4996-b197-f25fd1538217
    name: grouping-0-overdue-1-d6cd9b0c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-0
      uid: 0d13daf8-b0af-4996-b197-f25fd1538217
    uid: a457b58c-2ac7-4ec2-a87e-5f452639a820
  spec:
    idempotencyKey: work-item:0d13daf8-b0af-4996-b197-f25fd1538217:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-0","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-0","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373729,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-0"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-0 -n released --due 2026-12-27T12:15:29Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-0 -n released --due 2026-12-27T12:15:29Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-0 -n released --due 2026-12-27T12:15:29Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-0'
      format: Slack
    payloadDigest: sha256:c322c475dd91323bc6638cecab5b75ef0ec1607cc400d51de9921086c89563d5
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: grouping-0
      uid: 0d13daf8-b0af-4996-b197-f25fd1538217
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:30Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:30Z"
    firstAttemptTime: "2026-12-27T12:16:30Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:30Z"
    sentTime: "2026-12-27T12:16:30Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f28b763e-5aa6-419d-a6d2-87ce1afd8278
    name: grouping-1-overdue-1-078af2b0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-1
      uid: f28b763e-5aa6-419d-a6d2-87ce1afd8278
    uid: 6feb3cbc-c755-4954-a470-5896189e0951
  spec:
    idempotencyKey: work-item:f28b763e-5aa6-419d-a6d2-87ce1afd8278:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-1","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-1","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373729,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-1"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-1 -n released --due 2026-12-27T12:15:29Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-1 -n released --due 2026-12-27T12:15:29Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-1 -n released --due 2026-12-27T12:15:29Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-1'
      format: Slack
    payloadDigest: sha256:2808b612fde606ca933553c77a32f950810a9e18fe210b9c0b182e99e0e43d58
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: grouping-1
      uid: f28b763e-5aa6-419d-a6d2-87ce1afd8278
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:30Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:30Z"
    firstAttemptTime: "2026-12-27T12:16:30Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:30Z"
    sentTime: "2026-12-27T12:16:30Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:28Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 59128b83-3266-4a62-9131-30f51a9ee775
    name: grouping-2-overdue-1-b673ff18
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-2
      uid: 59128b83-3266-4a62-9131-30f51a9ee775
    uid: ed9a4587-4980-4c6a-a496-8814ba2f87fa
  spec:
    idempotencyKey: work-item:59128b83-3266-4a62-9131-30f51a9ee775:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-2","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-2","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373729,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-2"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-2 -n released --due 2026-12-27T12:15:29Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-2 -n released --due 2026-12-27T12:15:29Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-2 -n released --due 2026-12-27T12:15:29Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-2'
      format: Slack
    payloadDigest: sha256:5ba8db603c1ed90657fccf7dd0a7de367944e3b75ffe05646d2e2226515742bd
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: grouping-2
      uid: 59128b83-3266-4a62-9131-30f51a9ee775
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:30Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:30Z"
    firstAttemptTime: "2026-12-27T12:16:30Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:30Z"
    sentTime: "2026-12-27T12:16:30Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:29Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 23c829e8-31e8-4de8-ba53-9847cbb71522
    name: grouping-3-overdue-1-c417d692
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-3
      uid: 23c829e8-31e8-4de8-ba53-9847cbb71522
    uid: 69555761-c699-43a7-a2b7-8903eb8b4e9f
  spec:
    idempotencyKey: work-item:23c829e8-31e8-4de8-ba53-9847cbb71522:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-3","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-3","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373729,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-3"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-3 -n released --due 2026-12-27T12:15:29Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-3 -n released --due 2026-12-27T12:15:29Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-3 -n released --due 2026-12-27T12:15:29Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-3'
      format: Slack
    payloadDigest: sha256:ed8604f3d5031f61b9b8d16d210d16e992d00805011b158abd59b3423f6031c0
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:28Z"
    workItemRef:
      name: grouping-3
      uid: 23c829e8-31e8-4de8-ba53-9847cbb71522
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:30Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:30Z"
    firstAttemptTime: "2026-12-27T12:16:30Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:30Z"
    sentTime: "2026-12-27T12:16:30Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:29Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 76cc1a8d-14eb-45d9-a6e2-84d07606710f
    name: grouping-4-overdue-1-812e7584
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-4
      uid: 76cc1a8d-14eb-45d9-a6e2-84d07606710f
    uid: ca5ebcfd-247f-4669-881a-5690d7e37d45
  spec:
    idempotencyKey: work-item:76cc1a8d-14eb-45d9-a6e2-84d07606710f:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-4","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-4","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373730,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-4"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-4 -n released --due 2026-12-27T12:15:30Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-4 -n released --due 2026-12-27T12:15:30Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-4 -n released --due 2026-12-27T12:15:30Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-4'
      format: Slack
    payloadDigest: sha256:3889d97d842847cc72aac9df836032f85cbe9a21b01cbc718d853823b59ad7ae
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:29Z"
    workItemRef:
      name: grouping-4
      uid: 76cc1a8d-14eb-45d9-a6e2-84d07606710f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:30Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:30Z"
    firstAttemptTime: "2026-12-27T12:16:30Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:30Z"
      group: 5bcfa6f31632b9fbd79622dc
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:30Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:30Z"
    sentTime: "2026-12-27T12:16:30Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 134dd1cb-d8dd-4e21-875d-7990fbf823fb
    name: grouping-5-overdue-1-3a415e13
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-5
      uid: 134dd1cb-d8dd-4e21-875d-7990fbf823fb
    uid: 8d364b4d-dd14-4951-ad8a-6d1647f636f7
  spec:
    idempotencyKey: work-item:134dd1cb-d8dd-4e21-875d-7990fbf823fb:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-5","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-5","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373732,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-5"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-5 -n released --due 2026-12-27T12:15:32Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-5 -n released --due 2026-12-27T12:15:32Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-5 -n released --due 2026-12-27T12:15:32Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-5'
      format: Slack
    payloadDigest: sha256:3ff531cd3ae42c96da7c0aeb089534d3518f79612104bdc6d13f3e02279bcecb
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: grouping-5
      uid: 134dd1cb-d8dd-4e21-875d-7990fbf823fb
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:31Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8392e17c-72e4-410c-a1ca-b0a2202184f7
    name: grouping-6-overdue-1-027dba0f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-6
      uid: 8392e17c-72e4-410c-a1ca-b0a2202184f7
    uid: 4c5530b1-738c-4b7a-bbd6-c6650baf02df
  spec:
    idempotencyKey: work-item:8392e17c-72e4-410c-a1ca-b0a2202184f7:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-6","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-6","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373732,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-6"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-6 -n released --due 2026-12-27T12:15:32Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-6 -n released --due 2026-12-27T12:15:32Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-6 -n released --due 2026-12-27T12:15:32Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-6'
      format: Slack
    payloadDigest: sha256:92340b9394f1a422f2b2f1639e8ec277c8dc230ff33295feb6dc367fe70ff0dd
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: grouping-6
      uid: 8392e17c-72e4-410c-a1ca-b0a2202184f7
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:31Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bb51c1d7-684a-4e35-8e8b-cec5f3b38d23
    name: grouping-7-overdue-1-0f332c7e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-7
      uid: bb51c1d7-684a-4e35-8e8b-cec5f3b38d23
    uid: f8e3557b-e4c3-4801-acdc-e2c0a25202d2
  spec:
    idempotencyKey: work-item:bb51c1d7-684a-4e35-8e8b-cec5f3b38d23:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-7","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-7","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373732,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-7"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-7 -n released --due 2026-12-27T12:15:32Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-7 -n released --due 2026-12-27T12:15:32Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-7 -n released --due 2026-12-27T12:15:32Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-7'
      format: Slack
    payloadDigest: sha256:4d9992121c72a958ec9e10957cf43add598dfcb70aee239a324b49095811e675
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: grouping-7
      uid: bb51c1d7-684a-4e35-8e8b-cec5f3b38d23
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:31Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 30ab743b-a467-4b2a-9eb9-92a7ee2e2c13
    name: grouping-8-overdue-1-783a047e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-8
      uid: 30ab743b-a467-4b2a-9eb9-92a7ee2e2c13
    uid: ace31d84-4cb4-4e80-a77e-9f1e9c0e6822
  spec:
    idempotencyKey: work-item:30ab743b-a467-4b2a-9eb9-92a7ee2e2c13:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-8","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-8","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373732,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-8"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-8 -n released --due 2026-12-27T12:15:32Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-8 -n released --due 2026-12-27T12:15:32Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-8 -n released --due 2026-12-27T12:15:32Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-8'
      format: Slack
    payloadDigest: sha256:588a6065913ccefe7e9d594eaa4ccfc4ae36db7c1b4c8bb1c41ca5d696b23441
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: grouping-8
      uid: 30ab743b-a467-4b2a-9eb9-92a7ee2e2c13
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:31Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 99449b7c-e0c2-4891-984d-0e9fda774720
    name: grouping-9-overdue-1-1247a63a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-9
      uid: 99449b7c-e0c2-4891-984d-0e9fda774720
    uid: 9fab0c11-098d-4d99-a84a-76c4bfb0869c
  spec:
    idempotencyKey: work-item:99449b7c-e0c2-4891-984d-0e9fda774720:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-9","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-9","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1798373732,"format":"{date_long},
        {time}","fallback":"Sunday, 27 December 2026, 12:15 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-9"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-9 -n released --due 2026-12-27T12:15:32Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-9 -n released --due 2026-12-27T12:15:32Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-9 -n released --due 2026-12-27T12:15:32Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-9'
      format: Slack
    payloadDigest: sha256:bd11820e607fd24b9ef8b0a71ff0064850c183ff9839001b3a922bfef0fce24e
    providerName: grouping
    transition: Overdue
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: grouping-9
      uid: 99449b7c-e0c2-4891-984d-0e9fda774720
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:31Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
    name: incident-acknowledged-acknowledged-1-1-345c8606
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
    uid: c02940ab-97ba-49b9-a77b-c8e182725edc
  spec:
    idempotencyKey: work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Acknowledged-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"acknowledge","dedup_key":"work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:0ccf6c5bf554037fadf99d479940f84d190e738757e1b60c892551c846f5fb23
    providerName: pager
    transition: Acknowledged
    transitionTime: "2026-12-27T12:16:26Z"
    workItemRef:
      name: incident-acknowledged
      uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:26Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:26Z"
    firstAttemptTime: "2026-12-27T12:16:26Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:26Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:26Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:26Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:26Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-27T12:16:26Z"
    sentTime: "2026-12-27T12:16:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-acknowledged-cleared-deletion-88498c9bc78d-1-454bc765
    namespace: released
    uid: cdb0ee7c-fac4-4279-a604-fe0ff6f89225
  spec:
    idempotencyKey: work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Cleared-deletion-88498c9bc78d:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:243d2d32cbc8c4eedf0bae8d0d55f02e173752a4ec1288f992cb84f9525c3681
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-acknowledged
      uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: 'dormant: resolves the incident work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Overdue:1:pager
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
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
    name: incident-acknowledged-overdue-1-88498c9b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
    uid: ea00c5b8-8435-468b-859a-31184d235fd6
  spec:
    idempotencyKey: work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:7c1f37f7-b1f6-48bc-a339-e0243d712a73:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-acknowledged","source":"released/incident-acknowledged","severity":"warning","timestamp":"2026-12-27T12:16:25Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-acknowledged -n released --due 2026-12-27T12:15:26Z
        --for 24h","Due":"Sunday, 27 December 2026, 12:15 UTC","Mark as done":"kubectl
        workitem complete incident-acknowledged -n released --due 2026-12-27T12:15:26Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-acknowledged -n released --due 2026-12-27T12:15:26Z
        --for 2h","Work item":"released/incident-acknowledged"}},"client":"WorkItem
        operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:6466da87a5f1198641ffa5527dee10708170af0e4b8aa4d06b9f4619ed5f8a5f
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-27T12:16:25Z"
    workItemRef:
      name: incident-acknowledged
      uid: 7c1f37f7-b1f6-48bc-a339-e0243d712a73
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:26Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:26Z"
    firstAttemptTime: "2026-12-27T12:16:26Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:26Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:26Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:26Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:26Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-27T12:16:26Z"
    sentTime: "2026-12-27T12:16:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-deleted-cleared-deletion-942f38270288-1-39bcdeb8
    namespace: released
    uid: 3ba0f0c1-5dad-42cf-a1e8-84b36456c9c9
  spec:
    idempotencyKey: work-item:a2d3d14d-4b04-485e-8f25-474586c8ccbb:status:Cleared-deletion-942f38270288:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:a2d3d14d-4b04-485e-8f25-474586c8ccbb:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:5c9f5920f901a48fb9ec8f75c34b415849a1ded23e8dd8e74ca08f5e0a10de26
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-deleted
      uid: a2d3d14d-4b04-485e-8f25-474586c8ccbb
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:28Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:28Z"
    guarantee: EffectivelyOnce
    nextAttemptTime: "2026-12-27T12:17:39Z"
    observedGeneration: 1
    phase: Pending
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:27Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
    name: incident-resolved-cleared-1-1-292df2fa
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
    uid: ee8de2ad-011d-4552-8d59-3c594e4da445
  spec:
    idempotencyKey: work-item:6387a9ac-4ef2-4dd0-92ae-df42962998fd:status:Cleared-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:6387a9ac-4ef2-4dd0-92ae-df42962998fd:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:d5c4e9df4f61c7e48da5985ccacb6003bee1b5838311300b8c8e63d5ead6db09
    providerName: pager
    transition: Cleared
    transitionTime: "2026-12-27T12:16:27Z"
    workItemRef:
      name: incident-resolved
      uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:27Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:27Z"
    firstAttemptTime: "2026-12-27T12:16:27Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:27Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:27Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:27Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:27Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-27T12:16:27Z"
    sentTime: "2026-12-27T12:16:27Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
    name: incident-resolved-overdue-1-5c8c64c4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
    uid: 76af1644-00ea-415a-8771-fa52917e8f10
  spec:
    idempotencyKey: work-item:6387a9ac-4ef2-4dd0-92ae-df42962998fd:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:6387a9ac-4ef2-4dd0-92ae-df42962998fd:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-resolved","source":"released/incident-resolved","severity":"warning","timestamp":"2026-12-27T12:16:26Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-resolved -n released --due 2026-12-27T12:15:27Z --for
        24h","Due":"Sunday, 27 December 2026, 12:15 UTC","Mark as done":"kubectl workitem
        complete incident-resolved -n released --due 2026-12-27T12:15:27Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-resolved -n released --due 2026-12-27T12:15:27Z --for
        2h","Work item":"released/incident-resolved"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:cf2ae987cc0d152a7acef059ef94473a40f1584500cd1de6988486fb9e687f0f
    providerName: pager
    transition: Overdue
    transitionTime: "2026-12-27T12:16:26Z"
    workItemRef:
      name: incident-resolved
      uid: 6387a9ac-4ef2-4dd0-92ae-df42962998fd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:27Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:27Z"
    firstAttemptTime: "2026-12-27T12:16:27Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:27Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:27Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:27Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:27Z"
    observedCorrectionTime: "2026-12-27T12:16:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2026-12-27T12:16:27Z"
    sentTime: "2026-12-27T12:16:27Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1e141c9-02ad-47f1-9b91-d49d2fd2380c
    name: marked-overdue-1-0880827f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: marked
      uid: c1e141c9-02ad-47f1-9b91-d49d2fd2380c
    uid: 83895ad5-f07e-41c2-9e81-d0d68117fed7
  spec:
    idempotencyKey: work-item:c1e141c9-02ad-47f1-9b91-d49d2fd2380c:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c1e141c9-02ad-47f1-9b91-d49d2fd2380c:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/marked","type":"dev.workitem.overdue.v1","subject":"marked","time":"2026-12-27T12:17:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"marked","uid":"c1e141c9-02ad-47f1-9b91-d49d2fd2380c","title":"Do
        marked","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do marked"}}'
      format: Webhook
    payloadDigest: sha256:22be3e5d427cf55d781827d01521e1157952a1547d7798d62801411b53b45b16
    providerName: rejecting
    transition: Overdue
    transitionTime: "2026-12-27T12:17:08Z"
    workItemRef:
      name: marked
      uid: c1e141c9-02ad-47f1-9b91-d49d2fd2380c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:13Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: MarkedSent
      status: "True"
      type: Delivered
    decision:
      action: MarkSent
      by: ada
      reason: They were called.
      time: "2026-12-27T12:17:13Z"
    finishedTime: "2026-12-27T12:17:13Z"
    firstAttemptTime: "2026-12-27T12:17:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:08Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:17:08Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:08Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:17:08Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:17:08Z"
    sentTime: "2026-12-27T12:17:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 391403a3-2869-4e68-bfc2-aca5669ccebf
    name: missed-20261227t1216-overdue-1-40dbe631
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: missed-20261227t1216
      uid: 391403a3-2869-4e68-bfc2-aca5669ccebf
    uid: d87c4d92-26c8-4e5a-bdfd-909300485ea8
  spec:
    idempotencyKey: work-item:391403a3-2869-4e68-bfc2-aca5669ccebf:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:391403a3-2869-4e68-bfc2-aca5669ccebf:status:Overdue:1:plain","source":"/namespaces/released/workitems/missed-20261227t1216","type":"dev.workitem.overdue.v1","subject":"missed-20261227t1216","time":"2026-12-27T12:16:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"missed-20261227t1216","uid":"391403a3-2869-4e68-bfc2-aca5669ccebf","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Review access"}}'
      format: Webhook
    payloadDigest: sha256:29bdfd683a5589fcdabce0cef76bdb2ac843339193f6d8f9f59604e1d0eace67
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:01Z"
    workItemRef:
      name: missed-20261227t1216
      uid: 391403a3-2869-4e68-bfc2-aca5669ccebf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:01Z"
    firstAttemptTime: "2026-12-27T12:16:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:01Z"
      holder: vm_80de0792-1001-4984-a32e-26212a62f030
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:01Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:01Z"
      holder: vm_80de0792-1001-4984-a32e-26212a62f030
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:01Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:01Z"
    sentTime: "2026-12-27T12:16:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
    name: overdue-overdue-1-66acb29c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
    uid: b046a772-b02b-4181-b5fb-88e0244c1796
  spec:
    idempotencyKey: work-item:df0a16dd-62f3-4479-9c4e-90341b7a29c7:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:df0a16dd-62f3-4479-9c4e-90341b7a29c7:status:Overdue:1:accepting","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"df0a16dd-62f3-4479-9c4e-90341b7a29c7","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue"}}'
      format: Webhook
    payloadDigest: sha256:a750ee998cd422a426827e27412578ecdc21278160679347386a7b63c05fb556
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: overdue
      uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
    name: overdue-overdue-1-bf42584b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
    uid: 75c3d600-107a-4d29-b8fb-1e1a83f4b302
  spec:
    idempotencyKey: work-item:df0a16dd-62f3-4479-9c4e-90341b7a29c7:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:df0a16dd-62f3-4479-9c4e-90341b7a29c7:status:Overdue:1:plain","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"df0a16dd-62f3-4479-9c4e-90341b7a29c7","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue"}}'
      format: Webhook
    payloadDigest: sha256:acc63d8b4d6fa7b78d9e3592a1e4363c520b405d1be4fd3d297c88ad2b45af35
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: overdue
      uid: df0a16dd-62f3-4479-9c4e-90341b7a29c7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
    name: plugin-ack-expired-overdue-1-fb101772
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
    uid: cf1aab9e-0e8f-42e8-82fc-0a0e4f190ce9
  spec:
    idempotencyKey: work-item:c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.overdue.v1","subject":"plugin-ack-expired","time":"2026-12-27T12:16:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:10Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-ack-expired"}}'
      format: Webhook
    payloadDigest: sha256:545116daa8cb61003b8a528403c973e619ffa914febce27af989df73cb6de787
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:09Z"
    workItemRef:
      name: plugin-ack-expired
      uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:09Z"
    firstAttemptTime: "2026-12-27T12:16:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:09Z"
    sentTime: "2026-12-27T12:16:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
    name: plugin-ack-expired-repeated-1-1-c1d60bd0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
    uid: 677ce437-0855-44c1-a1a6-8da187af2264
  spec:
    idempotencyKey: work-item:c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.repeated.v1","subject":"plugin-ack-expired","time":"2026-12-27T12:16:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:10Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Acknowledgement
        ended, overdue: Do plugin-ack-expired","cause":"AcknowledgementEnded"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:8cac61cd22cc057fe8248ec10172e11c401bf4ce0a9cd2404453423b55f0b288
    providerName: plain
    transition: Repeated
    transitionTime: "2026-12-27T12:16:15Z"
    workItemRef:
      name: plugin-ack-expired
      uid: c1f7d962-69e4-4aa4-9dbc-3eb18ff3aac1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:15Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:15Z"
    firstAttemptTime: "2026-12-27T12:16:15Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:15Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:15Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:15Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:15Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:15Z"
    sentTime: "2026-12-27T12:16:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2a586f1a-0d77-4dcb-8be4-4e6b87bedf34
    name: plugin-acknowledged-overdue-1-db0675d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-acknowledged
      uid: 2a586f1a-0d77-4dcb-8be4-4e6b87bedf34
    uid: 1d9a42a0-3b8c-4668-8598-dac90050274c
  spec:
    idempotencyKey: work-item:2a586f1a-0d77-4dcb-8be4-4e6b87bedf34:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2a586f1a-0d77-4dcb-8be4-4e6b87bedf34:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-acknowledged","type":"dev.workitem.overdue.v1","subject":"plugin-acknowledged","time":"2026-12-27T12:16:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-acknowledged","uid":"2a586f1a-0d77-4dcb-8be4-4e6b87bedf34","title":"Do
        plugin-acknowledged","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:10Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-acknowledged"}}'
      format: Webhook
    payloadDigest: sha256:334bc73c13264852da7fe579a038584e066a06f0b33c1deb2641e3a53bb8c8f9
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:09Z"
    workItemRef:
      name: plugin-acknowledged
      uid: 2a586f1a-0d77-4dcb-8be4-4e6b87bedf34
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:09Z"
    firstAttemptTime: "2026-12-27T12:16:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:09Z"
    sentTime: "2026-12-27T12:16:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a
    name: plugin-cancelled-overdue-1-e4f3de94
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-cancelled
      uid: f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a
    uid: 542a9c0b-a8cc-4a56-a7de-4d53dfddb02f
  spec:
    idempotencyKey: work-item:f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-cancelled","type":"dev.workitem.overdue.v1","subject":"plugin-cancelled","time":"2026-12-27T12:16:11Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-cancelled","uid":"f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a","title":"Do
        plugin-cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:12Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-cancelled"}}'
      format: Webhook
    payloadDigest: sha256:54f86ca181e627075035a3c61d3cf29e6d6d28ceeef8ed55865301d32b553038
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:11Z"
    workItemRef:
      name: plugin-cancelled
      uid: f7141fc6-2f98-4ea4-ae62-bf3ca46ea28a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:11Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:11Z"
    firstAttemptTime: "2026-12-27T12:16:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:11Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:11Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:11Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:11Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:11Z"
    sentTime: "2026-12-27T12:16:11Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ad7550a8-6184-43e9-9630-08362caaec88
    name: plugin-completed-overdue-1-8c33683b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-completed
      uid: ad7550a8-6184-43e9-9630-08362caaec88
    uid: e618f6cf-ddc5-43fe-bf47-2599bd98515f
  spec:
    idempotencyKey: work-item:ad7550a8-6184-43e9-9630-08362caaec88:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ad7550a8-6184-43e9-9630-08362caaec88:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-completed","type":"dev.workitem.overdue.v1","subject":"plugin-completed","time":"2026-12-27T12:16:10Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-completed","uid":"ad7550a8-6184-43e9-9630-08362caaec88","title":"Do
        plugin-completed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:11Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-completed"}}'
      format: Webhook
    payloadDigest: sha256:66d33700775d1477cb680f262cc404aeee290892bd6894143c0364d22b2048e8
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:10Z"
    workItemRef:
      name: plugin-completed
      uid: ad7550a8-6184-43e9-9630-08362caaec88
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:11Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:11Z"
    firstAttemptTime: "2026-12-27T12:16:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:11Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:10Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:11Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:10Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:10Z"
    sentTime: "2026-12-27T12:16:11Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9b60fdc6-9b68-48fb-a15b-740e7dc14e25
    name: plugin-snoozed-overdue-1-b9d125f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-snoozed
      uid: 9b60fdc6-9b68-48fb-a15b-740e7dc14e25
    uid: ee691d6f-ea9e-4931-98ad-59167766d4d0
  spec:
    idempotencyKey: work-item:9b60fdc6-9b68-48fb-a15b-740e7dc14e25:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9b60fdc6-9b68-48fb-a15b-740e7dc14e25:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-snoozed","type":"dev.workitem.overdue.v1","subject":"plugin-snoozed","time":"2026-12-27T12:16:10Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-snoozed","uid":"9b60fdc6-9b68-48fb-a15b-740e7dc14e25","title":"Do
        plugin-snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:11Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-snoozed"}}'
      format: Webhook
    payloadDigest: sha256:2416f2e88c5e3dfe12650b1a598bf509faac7442748fa08a02b98b1e4a406740
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:10Z"
    workItemRef:
      name: plugin-snoozed
      uid: 9b60fdc6-9b68-48fb-a15b-740e7dc14e25
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:10Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:10Z"
    firstAttemptTime: "2026-12-27T12:16:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:10Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:10Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:10Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:10Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:10Z"
    sentTime: "2026-12-27T12:16:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b3c4786c-a342-4ce7-8d07-194f33ce3dda
    name: reminded-reminder-604800-1798546570-1-02402fc6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reminded
      uid: b3c4786c-a342-4ce7-8d07-194f33ce3dda
    uid: d022557b-cf34-4b66-9f3a-0a51cd3b010f
  spec:
    idempotencyKey: work-item:b3c4786c-a342-4ce7-8d07-194f33ce3dda:status:Reminder-604800-1798546570:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b3c4786c-a342-4ce7-8d07-194f33ce3dda:status:Reminder-604800-1798546570:1:plain","source":"/namespaces/released/workitems/reminded","type":"dev.workitem.reminder.v1","subject":"reminded","time":"2026-12-27T12:16:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reminded","uid":"b3c4786c-a342-4ce7-8d07-194f33ce3dda","title":"Do
        reminded","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-29T12:16:10Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        29 December 2026, 12:16 UTC: Do reminded"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:088e4c45dd77bf1eece344897e80edc77a68926c0777e76e392a346098e42aba
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-27T12:16:09Z"
    workItemRef:
      name: reminded
      uid: b3c4786c-a342-4ce7-8d07-194f33ce3dda
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:09Z"
    firstAttemptTime: "2026-12-27T12:16:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:09Z"
    sentTime: "2026-12-27T12:16:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 00470183-0025-4acf-88ab-8eff584a33b6
    name: reopened-overdue-1-5160f6d7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: 00470183-0025-4acf-88ab-8eff584a33b6
    uid: 3329812b-3d0c-4fdd-88fc-97721f532c0d
  spec:
    idempotencyKey: work-item:00470183-0025-4acf-88ab-8eff584a33b6:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:00470183-0025-4acf-88ab-8eff584a33b6:status:Overdue:1:accepting","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"00470183-0025-4acf-88ab-8eff584a33b6","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened"}}'
      format: Webhook
    payloadDigest: sha256:ee5e1d44ec4a976285106ad466abaf28828f4783d2c94346b4aa7bc787a8035e
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: reopened
      uid: 00470183-0025-4acf-88ab-8eff584a33b6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 00470183-0025-4acf-88ab-8eff584a33b6
    name: reopened-overdue-1-ae845774
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: 00470183-0025-4acf-88ab-8eff584a33b6
    uid: bcf2627f-9ba9-4365-8cf1-90f4c99e0a71
  spec:
    idempotencyKey: work-item:00470183-0025-4acf-88ab-8eff584a33b6:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:00470183-0025-4acf-88ab-8eff584a33b6:status:Overdue:1:plain","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"00470183-0025-4acf-88ab-8eff584a33b6","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened"}}'
      format: Webhook
    payloadDigest: sha256:c5b8d0ef2b0d333f067ceb6f213c3866d7c95c86abbdb75e9cc609f35656a80e
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: reopened
      uid: 00470183-0025-4acf-88ab-8eff584a33b6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bd593a47-2d2e-4138-8444-02a8de6944f4
    name: repeated-overdue-1-d2a65198
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: bd593a47-2d2e-4138-8444-02a8de6944f4
    uid: a1da6f93-df57-4f60-a849-a2926cb83374
  spec:
    idempotencyKey: work-item:bd593a47-2d2e-4138-8444-02a8de6944f4:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:bd593a47-2d2e-4138-8444-02a8de6944f4:status:Overdue:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.overdue.v1","subject":"repeated","time":"2026-12-27T12:16:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"bd593a47-2d2e-4138-8444-02a8de6944f4","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-26T12:16:25Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"23
        hours overdue: Do repeated"}}'
      format: Webhook
    payloadDigest: sha256:d2545ed558baf7d4f0219e43f9a2ce96af169ff3f7a8e3d2610a0ec73e5271ef
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:09Z"
    workItemRef:
      name: repeated
      uid: bd593a47-2d2e-4138-8444-02a8de6944f4
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:09Z"
    firstAttemptTime: "2026-12-27T12:16:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:09Z"
    sentTime: "2026-12-27T12:16:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bd593a47-2d2e-4138-8444-02a8de6944f4
    name: repeated-repeated-1-1-2cd2e5c4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: bd593a47-2d2e-4138-8444-02a8de6944f4
    uid: efeee8ef-63bd-46ca-b048-7b0af70c6431
  spec:
    idempotencyKey: work-item:bd593a47-2d2e-4138-8444-02a8de6944f4:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:bd593a47-2d2e-4138-8444-02a8de6944f4:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.repeated.v1","subject":"repeated","time":"2026-12-27T12:16:25Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"bd593a47-2d2e-4138-8444-02a8de6944f4","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-26T12:16:25Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Still
        open, 24 hours overdue: Do repeated"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:728bd08358618d4552202f0203185c159018638d78702256e2ee2c86abedabb5
    providerName: plain
    transition: Repeated
    transitionTime: "2026-12-27T12:16:25Z"
    workItemRef:
      name: repeated
      uid: bd593a47-2d2e-4138-8444-02a8de6944f4
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:25Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:25Z"
    firstAttemptTime: "2026-12-27T12:16:25Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:25Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:25Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:25Z"
    sentTime: "2026-12-27T12:16:25Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6214c182-d4fa-45f3-ab84-e716e68de023
    name: restored-held-overdue-1-bcc6daf0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-held
      uid: 6214c182-d4fa-45f3-ab84-e716e68de023
    uid: 54b492af-a58d-4879-8dbf-59f595d89ba1
  spec:
    idempotencyKey: work-item:6214c182-d4fa-45f3-ab84-e716e68de023:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6214c182-d4fa-45f3-ab84-e716e68de023:status:Overdue:1:holding","source":"/namespaces/released/workitems/restored-held","type":"dev.workitem.overdue.v1","subject":"restored-held","time":"2026-12-27T12:16:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-held","uid":"6214c182-d4fa-45f3-ab84-e716e68de023","title":"Do
        restored-held","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-held"}}'
      format: Webhook
    payloadDigest: sha256:bf76b43803ba5adbbd58e1f0d632ae007a319afc440c2a2953976de85d1a80b2
    previousKey: work-item:5c2258a7-91a5-4dff-b0a9-5c697d277c89:status:Overdue:1:holding
    providerName: holding
    transition: Overdue
    transitionTime: "2026-12-27T12:16:03Z"
    workItemRef:
      name: restored-held
      uid: 6214c182-d4fa-45f3-ab84-e716e68de023
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:5c2258a7-91a5-4dff-b0a9-5c697d277c89:status:Overdue:1:holding;
        to decide, annotate the outbox with workitem.dev/decision=Replay, MarkSent
        or Abandon
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:5c2258a7-91a5-4dff-b0a9-5c697d277c89:status:Overdue:1:holding;
        to decide, annotate the outbox with workitem.dev/decision=Replay, MarkSent
        or Abandon
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2026-12-27T12:16:05Z"
    observedGeneration: 1
    phase: Held
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: restored-incident-cleared-deletion-016b36598aa4-1-70133996
    namespace: released
    uid: 958903cb-1518-49a1-821a-47d71bfa8797
  spec:
    idempotencyKey: work-item:46dec82e-6d09-4179-9d3a-dedefb922757:status:Cleared-deletion-016b36598aa4:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:46dec82e-6d09-4179-9d3a-dedefb922757:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:75a0c6f1a6c871b069fa848fecc59a953db8f416f271cc923538c6dba5213d2e
    providerName: pager
    transition: Cleared
    workItemRef:
      name: restored-incident
      uid: 46dec82e-6d09-4179-9d3a-dedefb922757
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: 'dormant: resolves the incident work-item:46dec82e-6d09-4179-9d3a-dedefb922757:status:Overdue:1:pager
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
    creationTimestamp: "2026-12-27T12:16:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 73b26d6f-fc37-4973-a028-9c0f66752a50
    name: restored-pending-overdue-1-c013500c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-pending
      uid: 73b26d6f-fc37-4973-a028-9c0f66752a50
    uid: b958249d-f35d-4706-860c-906e1e113c44
  spec:
    idempotencyKey: work-item:73b26d6f-fc37-4973-a028-9c0f66752a50:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:73b26d6f-fc37-4973-a028-9c0f66752a50:status:Overdue:1:suspended","source":"/namespaces/released/workitems/restored-pending","type":"dev.workitem.overdue.v1","subject":"restored-pending","time":"2026-12-27T12:16:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-pending","uid":"73b26d6f-fc37-4973-a028-9c0f66752a50","title":"Do
        restored-pending","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-pending"}}'
      format: Webhook
    payloadDigest: sha256:e76e6d206b3e1601a02e23e7c771f0d7fada89a943dace48de736c217f9e2b50
    previousKey: work-item:d9a740e5-30c0-479a-9146-e2b419980eb0:status:Overdue:1:suspended
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-27T12:16:03Z"
    workItemRef:
      name: restored-pending
      uid: 73b26d6f-fc37-4973-a028-9c0f66752a50
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:16:04Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:16:04Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
    name: snoozed-overdue-1-8f3804d4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
    uid: 45b016aa-c4a5-4efd-bc2c-8ed759d4a5a8
  spec:
    idempotencyKey: work-item:4df682e3-8cbf-4df3-a5d9-01f8437e8a87:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4df682e3-8cbf-4df3-a5d9-01f8437e8a87:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"4df682e3-8cbf-4df3-a5d9-01f8437e8a87","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed"}}'
      format: Webhook
    payloadDigest: sha256:6ae170353f824070468dad0d0ba0c8a779c8feb993cb7e20ce2a5dd6e35f37bb
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: snoozed
      uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
    name: snoozed-overdue-1-fdf47e3b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
    uid: 72d06c20-0b69-4054-bd0c-06fefca06ac8
  spec:
    idempotencyKey: work-item:4df682e3-8cbf-4df3-a5d9-01f8437e8a87:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4df682e3-8cbf-4df3-a5d9-01f8437e8a87:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"4df682e3-8cbf-4df3-a5d9-01f8437e8a87","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed"}}'
      format: Webhook
    payloadDigest: sha256:438ace0788cdb0bfc7b588aff5f8ddbda19af949b167637aef23885ac021f8f9
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: snoozed
      uid: 4df682e3-8cbf-4df3-a5d9-01f8437e8a87
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 252a1107-c876-4435-a15e-9f0ac7712570
    name: snoozed-twice-overdue-1-2c49de42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
    uid: 302f9899-ad45-4e1a-be11-c26835f8e87f
  spec:
    idempotencyKey: work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"252a1107-c876-4435-a15e-9f0ac7712570","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice"}}'
      format: Webhook
    payloadDigest: sha256:0f3c8e7fc4221d2befd49aa07a73c1a386a2a8d89da8aee127de498d9ec54850
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 252a1107-c876-4435-a15e-9f0ac7712570
    name: snoozed-twice-overdue-1-81f86200
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
    uid: a817a9db-a325-441b-bd40-f7e815b97db6
  spec:
    idempotencyKey: work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-27T12:16:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"252a1107-c876-4435-a15e-9f0ac7712570","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:15:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice"}}'
      format: Webhook
    payloadDigest: sha256:3b0501f5177fc2b7c1f537dc8744fabb203733a12024218efcfad0b0ef62660f
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:04Z"
    workItemRef:
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:05Z"
    firstAttemptTime: "2026-12-27T12:16:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:05Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:05Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:05Z"
    sentTime: "2026-12-27T12:16:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 252a1107-c876-4435-a15e-9f0ac7712570
    name: snoozed-twice-overdue-2-81433565
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
    uid: f5754f4b-6c10-46c2-a013-d0ce53ade9c9
  spec:
    idempotencyKey: work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:2:accepting
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:2:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-27T12:16:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"252a1107-c876-4435-a15e-9f0ac7712570","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:09Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice"}}'
      format: Webhook
    payloadDigest: sha256:ddd05b93b6a82f79358beb17e991ad0908114121829174b17c4d7718ed27754c
    providerName: accepting
    transition: Overdue
    transitionTime: "2026-12-27T12:16:09Z"
    workItemRef:
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:09Z"
    firstAttemptTime: "2026-12-27T12:16:09Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:09Z"
    sentTime: "2026-12-27T12:16:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 252a1107-c876-4435-a15e-9f0ac7712570
    name: snoozed-twice-overdue-2-eb1a5423
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
    uid: df9a14be-2220-4bb4-8b12-9dd78fb4a5ae
  spec:
    idempotencyKey: work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:252a1107-c876-4435-a15e-9f0ac7712570:status:Overdue:2:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2026-12-27T12:16:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"252a1107-c876-4435-a15e-9f0ac7712570","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:09Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice"}}'
      format: Webhook
    payloadDigest: sha256:cb95959adef9193bef636085ac4a401a4dcc34b97aa4d3b89bf75da10638475e
    providerName: plain
    transition: Overdue
    transitionTime: "2026-12-27T12:16:09Z"
    workItemRef:
      name: snoozed-twice
      uid: 252a1107-c876-4435-a15e-9f0ac7712570
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:09Z"
    firstAttemptTime: "2026-12-27T12:16:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:09Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:09Z"
    sentTime: "2026-12-27T12:16:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: befb1c86-7262-408e-ab01-a978bc0f1094
    name: started-completed-20261230t0800-reminder-604800-1798617600-1-65ab3385
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-completed-20261230t0800
      uid: befb1c86-7262-408e-ab01-a978bc0f1094
    uid: 52cda18d-acc8-4e04-acd8-9e48fc16fe7c
  spec:
    idempotencyKey: work-item:befb1c86-7262-408e-ab01-a978bc0f1094:status:Reminder-604800-1798617600:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:befb1c86-7262-408e-ab01-a978bc0f1094:status:Reminder-604800-1798617600:1:plain","source":"/namespaces/released/workitems/started-completed-20261230t0800","type":"dev.workitem.reminder.v1","subject":"started-completed-20261230t0800","time":"2026-12-27T12:16:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-completed-20261230t0800","uid":"befb1c86-7262-408e-ab01-a978bc0f1094","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        30 December 2026, 08:00 UTC: Review access (completed)","entry":"completed"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:b765bab7c63ce59678666bf911b0d4d0a716145f0fed81d0e37036bc640a10fc
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: started-completed-20261230t0800
      uid: befb1c86-7262-408e-ab01-a978bc0f1094
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:32Z"
    firstAttemptTime: "2026-12-27T12:16:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:32Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:32Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:32Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:32Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:32Z"
    sentTime: "2026-12-27T12:16:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:32Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 88ed3315-1007-465b-a185-17187219a83a
    name: started-deleted-20261230t0800-reminder-604800-1798617600-1-ea33c4ae
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-deleted-20261230t0800
      uid: 88ed3315-1007-465b-a185-17187219a83a
    uid: bbf17272-276d-43df-9e75-c2df9a743e7f
  spec:
    idempotencyKey: work-item:88ed3315-1007-465b-a185-17187219a83a:status:Reminder-604800-1798617600:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:88ed3315-1007-465b-a185-17187219a83a:status:Reminder-604800-1798617600:1:plain","source":"/namespaces/released/workitems/started-deleted-20261230t0800","type":"dev.workitem.reminder.v1","subject":"started-deleted-20261230t0800","time":"2026-12-27T12:16:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-deleted-20261230t0800","uid":"88ed3315-1007-465b-a185-17187219a83a","title":"Review
        access","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-30T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        30 December 2026, 08:00 UTC: Review access (deleted)","entry":"deleted"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:cb81fc102d9fae62b8065c682fe9a705bce029f61094285cfd13eb6bf9563c75
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: started-deleted-20261230t0800
      uid: 88ed3315-1007-465b-a185-17187219a83a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:32Z"
    firstAttemptTime: "2026-12-27T12:16:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:32Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:32Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:32Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:32Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:32Z"
    sentTime: "2026-12-27T12:16:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:16:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5acdb42d-ed61-421c-9083-172ae8d45432
    name: started-open-20261230t0800-reminder-604800-1798617600-1-5cbf52e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-open-20261230t0800
      uid: 5acdb42d-ed61-421c-9083-172ae8d45432
    uid: 3029d9da-d1e8-4107-a982-3b4b0f005995
  spec:
    idempotencyKey: work-item:5acdb42d-ed61-421c-9083-172ae8d45432:status:Reminder-604800-1798617600:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5acdb42d-ed61-421c-9083-172ae8d45432:status:Reminder-604800-1798617600:1:plain","source":"/namespaces/released/workitems/started-open-20261230t0800","type":"dev.workitem.reminder.v1","subject":"started-open-20261230t0800","time":"2026-12-27T12:16:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-open-20261230t0800","uid":"5acdb42d-ed61-421c-9083-172ae8d45432","title":"Review
        access","description":"","assignee":"ada","priority":"Normal","dueTime":"2026-12-30T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        30 December 2026, 08:00 UTC: Review access (open)","entry":"open"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:5836866cb7862d4ca0e44a87b6f2e2a8bc13fc71714d1e70e77723397ec88345
    providerName: plain
    transition: Reminder
    transitionTime: "2026-12-27T12:16:31Z"
    workItemRef:
      name: started-open-20261230t0800
      uid: 5acdb42d-ed61-421c-9083-172ae8d45432
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:16:31Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2026-12-27T12:16:31Z"
    firstAttemptTime: "2026-12-27T12:16:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:16:31Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:31Z"
    lastAttempt:
      finishTime: "2026-12-27T12:16:31Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2026-12-27T12:16:31Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2026-12-27T12:16:31Z"
    sentTime: "2026-12-27T12:16:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: eb2cac8d-bf24-4204-b79f-97cf93e2e47c
    name: waits-for-failing-overdue-1-ede7ce72
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-failing
      uid: eb2cac8d-bf24-4204-b79f-97cf93e2e47c
    uid: aee21903-5bc8-4e06-b2a1-df2165570159
  spec:
    idempotencyKey: work-item:eb2cac8d-bf24-4204-b79f-97cf93e2e47c:status:Overdue:1:failing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:eb2cac8d-bf24-4204-b79f-97cf93e2e47c:status:Overdue:1:failing","source":"/namespaces/released/workitems/waits-for-failing","type":"dev.workitem.overdue.v1","subject":"waits-for-failing","time":"2026-12-27T12:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-failing","uid":"eb2cac8d-bf24-4204-b79f-97cf93e2e47c","title":"Do
        waits-for-failing","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-failing"}}'
      format: Webhook
    payloadDigest: sha256:b6ef4d7e88cc881788d43238f6522f3d564422021f3365e896fbebf38e333457
    providerName: failing
    transition: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    workItemRef:
      name: waits-for-failing
      uid: eb2cac8d-bf24-4204-b79f-97cf93e2e47c
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "True"
      type: Reconciling
    firstAttemptTime: "2026-12-27T12:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:02Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-27T12:17:02Z"
    - finishTime: "2026-12-27T12:17:08Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 2
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-27T12:17:08Z"
    - finishTime: "2026-12-27T12:17:14Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-27T12:17:14Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:14Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-27T12:17:14Z"
    nextAttemptTime: "2026-12-27T12:17:20Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-27T12:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7ef854cc-83cf-403d-8efc-c2591ffda401
    name: waits-for-gone-overdue-1-c5417b62
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone
      uid: 7ef854cc-83cf-403d-8efc-c2591ffda401
    uid: c68f9a5c-64c5-4f64-b332-6172b37e957f
  spec:
    idempotencyKey: work-item:7ef854cc-83cf-403d-8efc-c2591ffda401:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7ef854cc-83cf-403d-8efc-c2591ffda401:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone","type":"dev.workitem.overdue.v1","subject":"waits-for-gone","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone","uid":"7ef854cc-83cf-403d-8efc-c2591ffda401","title":"Do
        waits-for-gone","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone"}}'
      format: Webhook
    payloadDigest: sha256:61cc6355c631579670a4e804f3f04cffdc1d5c0f9d9d540d7ce0048061d3e62e
    providerName: gone
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-gone
      uid: 7ef854cc-83cf-403d-8efc-c2591ffda401
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:17:03Z"
    firstAttemptTime: "2026-12-27T12:17:03Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:03Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2026-12-27T12:17:03Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:03Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2026-12-27T12:17:03Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-27T12:17:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 138ac98e-5d1d-4c37-b36e-194dbbf428ac
    name: waits-for-gone-too-overdue-1-4ee027c1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone-too
      uid: 138ac98e-5d1d-4c37-b36e-194dbbf428ac
    uid: cb1a80e2-d0bf-4145-8bb0-24ae235aba31
  spec:
    idempotencyKey: work-item:138ac98e-5d1d-4c37-b36e-194dbbf428ac:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:138ac98e-5d1d-4c37-b36e-194dbbf428ac:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone-too","type":"dev.workitem.overdue.v1","subject":"waits-for-gone-too","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone-too","uid":"138ac98e-5d1d-4c37-b36e-194dbbf428ac","title":"Do
        waits-for-gone-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone-too"}}'
      format: Webhook
    payloadDigest: sha256:99d5dc052b1715e692ee78e9c2f60298c970942da6e23f5aca2887a54cb94150
    providerName: gone
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-gone-too
      uid: 138ac98e-5d1d-4c37-b36e-194dbbf428ac
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:17:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7d588bab-6dae-455e-9946-76ccdc41aa32
    name: waits-for-holding-overdue-1-e9315143
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-holding
      uid: 7d588bab-6dae-455e-9946-76ccdc41aa32
    uid: 70297509-80e1-406b-803d-8f1ac6ae96c9
  spec:
    idempotencyKey: work-item:7d588bab-6dae-455e-9946-76ccdc41aa32:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7d588bab-6dae-455e-9946-76ccdc41aa32:status:Overdue:1:holding","source":"/namespaces/released/workitems/waits-for-holding","type":"dev.workitem.overdue.v1","subject":"waits-for-holding","time":"2026-12-27T12:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-holding","uid":"7d588bab-6dae-455e-9946-76ccdc41aa32","title":"Do
        waits-for-holding","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-holding"}}'
      format: Webhook
    payloadDigest: sha256:fa59a0dc226ad87179dfce4fd29a2803e44b45b3c78ea67fbc89ab39b46226bd
    providerName: holding
    transition: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    workItemRef:
      name: waits-for-holding
      uid: 7d588bab-6dae-455e-9946-76ccdc41aa32
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2026-12-27T12:17:02Z"
    firstAttemptTime: "2026-12-27T12:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:02Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-27T12:17:02Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:02Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2026-12-27T12:17:02Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2026-12-27T12:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5c8439cb-1eae-4b11-93a3-140bff578014
    name: waits-for-limited-overdue-1-9e9a5d2e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-limited
      uid: 5c8439cb-1eae-4b11-93a3-140bff578014
    uid: bfe04113-a6b9-4696-9e5e-d201aa6622f7
  spec:
    idempotencyKey: work-item:5c8439cb-1eae-4b11-93a3-140bff578014:status:Overdue:1:limited
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5c8439cb-1eae-4b11-93a3-140bff578014:status:Overdue:1:limited","source":"/namespaces/released/workitems/waits-for-limited","type":"dev.workitem.overdue.v1","subject":"waits-for-limited","time":"2026-12-27T12:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-limited","uid":"5c8439cb-1eae-4b11-93a3-140bff578014","title":"Do
        waits-for-limited","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-limited"}}'
      format: Webhook
    payloadDigest: sha256:bea8f37e700bb66e3bc30123df78468865b9268b6d6215c77f2b0c5202000858
    providerName: limited
    transition: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    workItemRef:
      name: waits-for-limited
      uid: 5c8439cb-1eae-4b11-93a3-140bff578014
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "True"
      type: Reconciling
    firstAttemptTime: "2026-12-27T12:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:02Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 1
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-27T12:17:02Z"
    - finishTime: "2026-12-27T12:17:08Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 2
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-27T12:17:08Z"
    - finishTime: "2026-12-27T12:17:14Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-27T12:17:14Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:14Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2026-12-27T12:17:14Z"
    nextAttemptTime: "2026-12-27T12:17:20Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-27T12:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f46a3364-6a5e-4e78-8fae-3014b5bae3b8
    name: waits-for-not-found-overdue-1-1ae5fbd7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found
      uid: f46a3364-6a5e-4e78-8fae-3014b5bae3b8
    uid: 30f5ef20-9074-4f53-a8e1-e99ab3e7cdc0
  spec:
    idempotencyKey: work-item:f46a3364-6a5e-4e78-8fae-3014b5bae3b8:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f46a3364-6a5e-4e78-8fae-3014b5bae3b8:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found","uid":"f46a3364-6a5e-4e78-8fae-3014b5bae3b8","title":"Do
        waits-for-not-found","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found"}}'
      format: Webhook
    payloadDigest: sha256:f7e9fccb063342efa53dea21be3c0711b4eff6f1188e35a663e0b1d9e2a741d5
    providerName: not-found
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-not-found
      uid: f46a3364-6a5e-4e78-8fae-3014b5bae3b8
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2026-12-27T12:17:15Z"
    firstAttemptTime: "2026-12-27T12:17:03Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:03Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-27T12:17:03Z"
    - finishTime: "2026-12-27T12:17:15Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-27T12:17:15Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:15Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-27T12:17:15Z"
    nextAttemptTime: "2026-12-27T12:17:21Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-27T12:17:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2b409e33-4c91-4caa-bafa-1b477f11d64a
    name: waits-for-not-found-too-overdue-1-eb5ae063
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found-too
      uid: 2b409e33-4c91-4caa-bafa-1b477f11d64a
    uid: 9ddd6891-8065-4589-850d-0bf458e57305
  spec:
    idempotencyKey: work-item:2b409e33-4c91-4caa-bafa-1b477f11d64a:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2b409e33-4c91-4caa-bafa-1b477f11d64a:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found-too","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found-too","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found-too","uid":"2b409e33-4c91-4caa-bafa-1b477f11d64a","title":"Do
        waits-for-not-found-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found-too"}}'
      format: Webhook
    payloadDigest: sha256:8c70c769220b6079e1bb4dcfaa4b1a516de78044e71df18ff09ac30bb67838ec
    providerName: not-found
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-not-found-too
      uid: 2b409e33-4c91-4caa-bafa-1b477f11d64a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:17:09Z"
    firstAttemptTime: "2026-12-27T12:17:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-27T12:17:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2026-12-27T12:17:09Z"
    nextAttemptTime: "2026-12-27T12:17:15Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-27T12:17:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 5f9e7465-cc01-4254-be72-b032ba765a49
    name: waits-for-refusing-overdue-1-d4267819
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-refusing
      uid: 5f9e7465-cc01-4254-be72-b032ba765a49
    uid: 57d94446-cbcd-499b-b16f-f5e31f01904a
  spec:
    idempotencyKey: work-item:5f9e7465-cc01-4254-be72-b032ba765a49:status:Overdue:1:refusing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:5f9e7465-cc01-4254-be72-b032ba765a49:status:Overdue:1:refusing","source":"/namespaces/released/workitems/waits-for-refusing","type":"dev.workitem.overdue.v1","subject":"waits-for-refusing","time":"2026-12-27T12:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-refusing","uid":"5f9e7465-cc01-4254-be72-b032ba765a49","title":"Do
        waits-for-refusing","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-refusing"}}'
      format: Webhook
    payloadDigest: sha256:185df862ab1f80ff41c5fc4346ddf105bedd6b0a7f746d5fe48e5af30bc2f0e5
    providerName: refusing
    transition: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    workItemRef:
      name: waits-for-refusing
      uid: 5f9e7465-cc01-4254-be72-b032ba765a49
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:02Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 616 bytes,
        so fix the receiver first. To send a new message instead, run "kubectl workitem
        -n released snooze waits-for-refusing --for 1m": the item becomes overdue
        again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:07Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 616 bytes,
        so fix the receiver first. To send a new message instead, run "kubectl workitem
        -n released snooze waits-for-refusing --for 1m": the item becomes overdue
        again and all its providers are notified again'
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2026-12-27T12:17:07Z"
    firstAttemptTime: "2026-12-27T12:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:02Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:17:02Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:02Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2026-12-27T12:17:02Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2026-12-27T12:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1168f2c6-4a49-4dba-919f-b6b17b3167fd
    name: waits-for-silent-overdue-1-ce923732
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent
      uid: 1168f2c6-4a49-4dba-919f-b6b17b3167fd
    uid: de65f29c-1627-4609-8f4e-6447a44a7f0f
  spec:
    idempotencyKey: work-item:1168f2c6-4a49-4dba-919f-b6b17b3167fd:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1168f2c6-4a49-4dba-919f-b6b17b3167fd:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent","type":"dev.workitem.overdue.v1","subject":"waits-for-silent","time":"2026-12-27T12:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent","uid":"1168f2c6-4a49-4dba-919f-b6b17b3167fd","title":"Do
        waits-for-silent","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent"}}'
      format: Webhook
    payloadDigest: sha256:40d6f686ae049564bc3bcc08dc1611d86ac5d0db61d303d7bc915fa97adc7e86
    providerName: silent
    transition: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    workItemRef:
      name: waits-for-silent
      uid: 1168f2c6-4a49-4dba-919f-b6b17b3167fd
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 29aac8a5-8fdd-415d-8d5c-aaa80b5a087c
    name: waits-for-silent-too-overdue-1-5ce8afd4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent-too
      uid: 29aac8a5-8fdd-415d-8d5c-aaa80b5a087c
    uid: 3242b9bd-823e-42f9-a6cc-8cc08af43a0d
  spec:
    idempotencyKey: work-item:29aac8a5-8fdd-415d-8d5c-aaa80b5a087c:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:29aac8a5-8fdd-415d-8d5c-aaa80b5a087c:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent-too","type":"dev.workitem.overdue.v1","subject":"waits-for-silent-too","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent-too","uid":"29aac8a5-8fdd-415d-8d5c-aaa80b5a087c","title":"Do
        waits-for-silent-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent-too"}}'
      format: Webhook
    payloadDigest: sha256:8838c65d0c194dabb70a4c730032dd277fff5c64e0d5b559f658bfe5f0d71c31
    providerName: silent
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-silent-too
      uid: 29aac8a5-8fdd-415d-8d5c-aaa80b5a087c
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d9b16f56-dc0d-4c21-a742-cac8cb1ba28f
    name: waits-for-suspended-overdue-1-ab3b8e98
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended
      uid: d9b16f56-dc0d-4c21-a742-cac8cb1ba28f
    uid: 2ed7662b-f11b-4a10-8cda-273ce5748c81
  spec:
    idempotencyKey: work-item:d9b16f56-dc0d-4c21-a742-cac8cb1ba28f:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d9b16f56-dc0d-4c21-a742-cac8cb1ba28f:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended","uid":"d9b16f56-dc0d-4c21-a742-cac8cb1ba28f","title":"Do
        waits-for-suspended","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended"}}'
      format: Webhook
    payloadDigest: sha256:6a153f9201d6bdbcdffe6b722c7866ff239742a838ae46140a8ce9aba04c71ba
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-suspended
      uid: d9b16f56-dc0d-4c21-a742-cac8cb1ba28f
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:17:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: dcbee789-77d1-496e-9593-d23d5bc72ee3
    name: waits-for-suspended-too-overdue-1-4663170f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended-too
      uid: dcbee789-77d1-496e-9593-d23d5bc72ee3
    uid: 2bd3ea21-c270-4663-b7ea-d3bae0e5a224
  spec:
    idempotencyKey: work-item:dcbee789-77d1-496e-9593-d23d5bc72ee3:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:dcbee789-77d1-496e-9593-d23d5bc72ee3:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended-too","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended-too","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended-too","uid":"dcbee789-77d1-496e-9593-d23d5bc72ee3","title":"Do
        waits-for-suspended-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended-too"}}'
      format: Webhook
    payloadDigest: sha256:fee391989e5e7e2fc108f51bf6ed86041067ad6a93217c7fb0f6680db29e058d
    providerName: suspended
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-suspended-too
      uid: dcbee789-77d1-496e-9593-d23d5bc72ee3
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:17:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7aea4288-8efd-438f-81fc-8099e382b46b
    name: waits-for-unauthorized-overdue-1-59cf7829
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized
      uid: 7aea4288-8efd-438f-81fc-8099e382b46b
    uid: 3048397d-748a-4c50-adab-9cd0b3390128
  spec:
    idempotencyKey: work-item:7aea4288-8efd-438f-81fc-8099e382b46b:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7aea4288-8efd-438f-81fc-8099e382b46b:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized","time":"2026-12-27T12:17:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized","uid":"7aea4288-8efd-438f-81fc-8099e382b46b","title":"Do
        waits-for-unauthorized","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized"}}'
      format: Webhook
    payloadDigest: sha256:ffe14a3da0f743b9e0dc80a7280c03197554c586eb6ab7a8bae64385227f6612
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2026-12-27T12:17:02Z"
    workItemRef:
      name: waits-for-unauthorized
      uid: 7aea4288-8efd-438f-81fc-8099e382b46b
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2026-12-27T12:17:15Z"
    firstAttemptTime: "2026-12-27T12:17:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:03Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-27T12:17:02Z"
    - finishTime: "2026-12-27T12:17:15Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-27T12:17:15Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:15Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-27T12:17:15Z"
    nextAttemptTime: "2026-12-27T12:17:21Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-27T12:17:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2026-12-27T12:17:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c8f37e17-1a71-434e-9556-4751e1fade54
    name: waits-for-unauthorized-too-overdue-1-f0972a6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized-too
      uid: c8f37e17-1a71-434e-9556-4751e1fade54
    uid: 20ba8514-15a2-4ba1-8eb0-28473fc97480
  spec:
    idempotencyKey: work-item:c8f37e17-1a71-434e-9556-4751e1fade54:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c8f37e17-1a71-434e-9556-4751e1fade54:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized-too","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized-too","time":"2026-12-27T12:17:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized-too","uid":"c8f37e17-1a71-434e-9556-4751e1fade54","title":"Do
        waits-for-unauthorized-too","description":"","assignee":"","priority":"Normal","dueTime":"2026-12-27T12:16:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized-too"}}'
      format: Webhook
    payloadDigest: sha256:5d4008300550a624d2d7445e4657a0385c723a9c3f5432aa92d08bdb9aaff10f
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2026-12-27T12:17:03Z"
    workItemRef:
      name: waits-for-unauthorized-too
      uid: c8f37e17-1a71-434e-9556-4751e1fade54
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2026-12-27T12:17:03Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSince: "2026-12-27T12:17:09Z"
    firstAttemptTime: "2026-12-27T12:17:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2026-12-27T12:17:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-27T12:17:09Z"
    lastAttempt:
      finishTime: "2026-12-27T12:17:09Z"
      holder: vm_f7ffadfb-50c0-4e15-877d-02b684395822
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2026-12-27T12:17:09Z"
    nextAttemptTime: "2026-12-27T12:17:15Z"
    observedCorrectionTime: "2026-12-27T12:13:07Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2026-12-27T12:17:09Z"
