- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2e41ecc1-964e-4436-86e1-46eafac5c0b8
    name: abandoned-overdue-1-34b8f4ed
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: abandoned
      uid: 2e41ecc1-964e-4436-86e1-46eafac5c0b8
    uid: 882db691-1db3-4857-85bb-2c6641d1dbaa
  spec:
    idempotencyKey: work-item:2e41ecc1-964e-4436-86e1-46eafac5c0b8:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2e41ecc1-964e-4436-86e1-46eafac5c0b8:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/abandoned","type":"dev.workitem.overdue.v1","subject":"abandoned","time":"2027-01-09T17:34:26Z","datacontenttype":"application/json","data":{"namespace":"released","name":"abandoned","uid":"2e41ecc1-964e-4436-86e1-46eafac5c0b8","title":"Do
        abandoned","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:27Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do abandoned","shortID":"34b8f4ed7ab2376fe0fa5565"}}'
      format: Webhook
    payloadDigest: sha256:6643571200c0e40e0efe6846b729310c39f8b96e7052eb3ea26eda4730cdcd05
    providerName: rejecting
    transition: Overdue
    transitionTime: "2027-01-09T17:34:26Z"
    workItemRef:
      name: abandoned
      uid: 2e41ecc1-964e-4436-86e1-46eafac5c0b8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:26Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: Abandoned
      status: "False"
      type: Delivered
    decision:
      action: Abandon
      by: ada
      reason: They were called.
      time: "2027-01-09T17:34:31Z"
    finishedTime: "2027-01-09T17:34:31Z"
    firstAttemptTime: "2027-01-09T17:34:26Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:26Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:34:26Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:26Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:34:26Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Superseded
    retryStartTime: "2027-01-09T17:34:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:50Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 245e9192-9b57-4589-bf6c-b0664aacecb9
    name: board-overdue-19b1c6f65b21-overdue-1-95c4709c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: board-overdue-19b1c6f65b21
      uid: 245e9192-9b57-4589-bf6c-b0664aacecb9
    uid: fedee309-a521-4334-8ace-3b811411f4ba
  spec:
    idempotencyKey: work-item:245e9192-9b57-4589-bf6c-b0664aacecb9:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:245e9192-9b57-4589-bf6c-b0664aacecb9:status:Overdue:1:plain","source":"/namespaces/released/workitems/board-overdue-19b1c6f65b21","type":"dev.workitem.overdue.v1","subject":"board-overdue-19b1c6f65b21","time":"2027-01-09T17:32:50Z","datacontenttype":"application/json","data":{"namespace":"released","name":"board-overdue-19b1c6f65b21","uid":"245e9192-9b57-4589-bf6c-b0664aacecb9","title":"Board
        overdue","description":"","assignee":"ada@example.com","priority":"Normal","dueTime":"2027-01-06T09:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Board overdue","shortID":"95c4709c52aabbbbae257635","dueDay":"2027-01-06","timeZone":"Etc/UTC"}}'
      format: Webhook
    payloadDigest: sha256:065686edbf3a571b733232627abc5cf39f40c090c864fc3284a8b9adb9fbb601
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:50Z"
    workItemRef:
      name: board-overdue-19b1c6f65b21
      uid: 245e9192-9b57-4589-bf6c-b0664aacecb9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:50Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:50Z"
    firstAttemptTime: "2027-01-09T17:32:50Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:50Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:50Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:50Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:50Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:50Z"
    sentTime: "2027-01-09T17:32:50Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 36580a25-1281-4541-9197-84190854b95a
    name: cancelled-overdue-1-04476ccf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: 36580a25-1281-4541-9197-84190854b95a
    uid: b7760498-1339-4635-9583-abeaed70b7b6
  spec:
    idempotencyKey: work-item:36580a25-1281-4541-9197-84190854b95a:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:36580a25-1281-4541-9197-84190854b95a:status:Overdue:1:plain","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"36580a25-1281-4541-9197-84190854b95a","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"04476ccf548b1ad6646de095"}}'
      format: Webhook
    payloadDigest: sha256:f71a1106b74d5e7bcd4550f5289f846b59fb04641bc4c31a7dea3c312de4f7d8
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: cancelled
      uid: 36580a25-1281-4541-9197-84190854b95a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 36580a25-1281-4541-9197-84190854b95a
    name: cancelled-overdue-1-a482b07a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cancelled
      uid: 36580a25-1281-4541-9197-84190854b95a
    uid: 1a390479-5683-4f42-a861-1956b908c3b6
  spec:
    idempotencyKey: work-item:36580a25-1281-4541-9197-84190854b95a:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:36580a25-1281-4541-9197-84190854b95a:status:Overdue:1:accepting","source":"/namespaces/released/workitems/cancelled","type":"dev.workitem.overdue.v1","subject":"cancelled","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cancelled","uid":"36580a25-1281-4541-9197-84190854b95a","title":"Do
        cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do cancelled","shortID":"a482b07a3506f35cb47a597f"}}'
      format: Webhook
    payloadDigest: sha256:04c7992ae410e0bf0a00721e505960b378707641a403ee8641467506fac2230b
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: cancelled
      uid: 36580a25-1281-4541-9197-84190854b95a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-pending-cleared-deletion-3a3d64384c49-1-8114313b
    namespace: released
    uid: 4e2943c9-aace-4278-843c-545801725982
  spec:
    idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Cleared-deletion-3a3d64384c49:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:bbeae84614f7ee57277920c5728aac0df53ab1c5c792c2e11ae68f0b62a95c11
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: 'dormant: resolves the incident work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:pager
        if the WorkItem is deleted; no action is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    name: channels-pending-overdue-1-0d43eafb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    uid: 67bb3865-0850-413f-b98e-804b255137a2
  spec:
    idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-pending","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1799515939,"format":"{date_long}, {time}","fallback":"Saturday,
        9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/channels-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-pending -n released --due 2027-01-09T17:32:19Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-pending -n released --due 2027-01-09T17:32:19Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-pending -n released --due 2027-01-09T17:32:19Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Slack
    payloadDigest: sha256:31e6947bc2b9d148b0027826e12e5d986989fc2f6506db00e6d2e7c39a0f5bba
    providerName: slack
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider slack is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:18Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    name: channels-pending-overdue-1-3a3d6438
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    uid: c99916ce-d0be-4849-97d3-0f3b97b06f5f
  spec:
    idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-pending","source":"released/channels-pending","severity":"warning","timestamp":"2027-01-09T17:33:18Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-pending -n released --due 2027-01-09T17:32:19Z --for
        24h","Due":"Saturday, 9 January 2027, 17:32 UTC","Mark as done":"kubectl workitem
        complete channels-pending -n released --due 2027-01-09T17:32:19Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-pending -n released --due 2027-01-09T17:32:19Z --for
        2h","Work item":"released/channels-pending"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:ad6dfa032e355a418492e38d9d89670cba9acbe03ce6a13e5858ee13153c95a4
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:18Z"
    guarantee: EffectivelyOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    name: channels-pending-overdue-1-3c08f89c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    uid: 8bf0e27a-d53a-4e29-b363-0903a6935688
  spec:
    idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-pending","text":"Overdue: Do channels-pending\n\nDue:
        Saturday, 9 January 2027, 17:32 UTC\nPriority: Normal\nWork item: released/channels-pending\n\nAcknowledge:\nkubectl
        workitem ack channels-pending -n released --due 2027-01-09T17:32:19Z --for
        24h\n\nSnooze:\nkubectl workitem snooze channels-pending -n released --due
        2027-01-09T17:32:19Z --for 2h\n\nMark as done:\nkubectl workitem complete
        channels-pending -n released --due 2027-01-09T17:32:19Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c42626\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-pending</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 9 January 2027, 17:32 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-pending</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-pending -n released --due 2027-01-09T17:32:19Z --for
        24h</pre>\n<p style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-pending -n released --due 2027-01-09T17:32:19Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-pending -n released --due 2027-01-09T17:32:19Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-pending'
      format: Email
    payloadDigest: sha256:a3a2b835d5e2d513730104078b182b871bf184665e10d2a365e253fb23118637
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:18Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    name: channels-pending-overdue-1-ead2aa08
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
    uid: 0d354fc2-33b9-4d0b-b54b-18e190c637f5
  spec:
    idempotencyKey: work-item:d875474f-4066-4cbf-bbf8-223b1d0f3d4d:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-pending","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-pending","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-pending","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Saturday, 9 January 2027, 17:32
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-pending"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-pending
        -n released --due 2027-01-09T17:32:19Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-pending
        -n released --due 2027-01-09T17:32:19Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-pending -n released --due 2027-01-09T17:32:19Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-pending'
      format: MicrosoftTeams
    payloadDigest: sha256:058082b487cca9f77dff3743322daa8b0bef441cec7b72ee9e8ac8b47ddc4aa0
    providerName: teams
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: channels-pending
      uid: d875474f-4066-4cbf-bbf8-223b1d0f3d4d
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider teams is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:18Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: channels-sent-cleared-deletion-7831040b8d55-1-a87b4d50
    namespace: released
    uid: 8c3afbf2-da36-4f10-9b8a-5cab57033e9d
  spec:
    idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Cleared-deletion-7831040b8d55:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:f269a402f5e5eaaabf8b36f80316c6d66576edc8398d2ab78b59dce91681ac60
    providerName: pager
    transition: Cleared
    workItemRef:
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: 'dormant: resolves the incident work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:pager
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
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    name: channels-sent-overdue-1-6e5db4da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    uid: d19d9c16-da96-4cbf-bd41-6ce854d51f3b
  spec:
    idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:slack
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do channels-sent","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do channels-sent","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515934,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/channels-sent"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack channels-sent -n released --due 2027-01-09T17:32:14Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze channels-sent -n released --due 2027-01-09T17:32:14Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete channels-sent -n released --due 2027-01-09T17:32:14Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Slack
    payloadDigest: sha256:fd3d4ee392db93857973d0968b53f2b2716d05a0f7b33eb8af02145aa9fa98d4
    providerName: slack
    transition: Overdue
    transitionTime: "2027-01-09T17:33:13Z"
    workItemRef:
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:13Z"
    firstAttemptTime: "2027-01-09T17:33:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:13Z"
    sentTime: "2027-01-09T17:33:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    name: channels-sent-overdue-1-7831040b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    uid: c5f13076-51d0-4867-aac4-92feba88fd85
  spec:
    idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do channels-sent","source":"released/channels-sent","severity":"warning","timestamp":"2027-01-09T17:33:13Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack channels-sent -n released --due 2027-01-09T17:32:14Z --for 24h","Due":"Saturday,
        9 January 2027, 17:32 UTC","Mark as done":"kubectl workitem complete channels-sent
        -n released --due 2027-01-09T17:32:14Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze channels-sent -n released --due 2027-01-09T17:32:14Z --for
        2h","Work item":"released/channels-sent"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:bbc24feef18ccf688885fe76778700869c9ce66a3a22ac20e1f6f09cc9dcee41
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-09T17:33:13Z"
    workItemRef:
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:14Z"
    firstAttemptTime: "2027-01-09T17:33:13Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:33:14Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:14Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-09T17:33:13Z"
    sentTime: "2027-01-09T17:33:14Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    name: channels-sent-overdue-1-afb09edf
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    uid: 84f9a48a-2ac7-408e-8f7c-b8ed087d5bca
  spec:
    idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:teams
    occurrence: 1
    payload:
      body: '{"type":"message","summary":"Overdue: Do channels-sent","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive","contentUrl":null,"content":{"$schema":"http://adaptivecards.io/schemas/adaptive-card.json","type":"AdaptiveCard","version":"1.2","fallbackText":"Overdue:
        Do channels-sent","msteams":{"width":"Full"},"body":[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Overdue:
        Do channels-sent","size":"Medium","weight":"Bolder"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Due:
        ","weight":"Bolder"},{"type":"TextRun","text":"Saturday, 9 January 2027, 17:32
        UTC"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Priority:
        ","weight":"Bolder"},{"type":"TextRun","text":"Normal"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Work
        item: ","weight":"Bolder"},{"type":"TextRun","text":"released/channels-sent"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Acknowledge:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem ack channels-sent
        -n released --due 2027-01-09T17:32:14Z --for 24h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Snooze:
        ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem snooze channels-sent
        -n released --due 2027-01-09T17:32:14Z --for 2h","fontType":"Monospace"}]},{"type":"RichTextBlock","spacing":"Small","inlines":[{"type":"TextRun","text":"Mark
        as done: ","weight":"Bolder"},{"type":"TextRun","text":"kubectl workitem complete
        channels-sent -n released --due 2027-01-09T17:32:14Z","fontType":"Monospace"}]}]}}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do channels-sent'
      format: MicrosoftTeams
    payloadDigest: sha256:dbb0654f6d8551668b365543d6efe5e012c95e1139345386406777e5d7d3306c
    providerName: teams
    transition: Overdue
    transitionTime: "2027-01-09T17:33:13Z"
    workItemRef:
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:13Z"
    firstAttemptTime: "2027-01-09T17:33:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:13Z"
    sentTime: "2027-01-09T17:33:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    name: channels-sent-overdue-1-d8ec6e6c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
    uid: 7f922772-1083-4c59-bf3c-e50f4d5977e5
  spec:
    idempotencyKey: work-item:bf01b8bb-53a1-4885-98ac-ed00296c11fb:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do channels-sent","text":"Overdue: Do channels-sent\n\nDue:
        Saturday, 9 January 2027, 17:32 UTC\nPriority: Normal\nWork item: released/channels-sent\n\nAcknowledge:\nkubectl
        workitem ack channels-sent -n released --due 2027-01-09T17:32:14Z --for 24h\n\nSnooze:\nkubectl
        workitem snooze channels-sent -n released --due 2027-01-09T17:32:14Z --for
        2h\n\nMark as done:\nkubectl workitem complete channels-sent -n released --due
        2027-01-09T17:32:14Z\n","html":"<!doctype html>\n<html lang=\"en\">\n<head>\n<meta
        charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<meta
        name=\"color-scheme\" content=\"light dark\">\n<title>Work item</title>\n</head>\n<body
        style=\"margin:0\">\n<div role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c42626\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do channels-sent</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 9 January 2027, 17:32 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/channels-sent</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack channels-sent -n released --due 2027-01-09T17:32:14Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze channels-sent -n released --due 2027-01-09T17:32:14Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete channels-sent -n released --due 2027-01-09T17:32:14Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do channels-sent'
      format: Email
    payloadDigest: sha256:10a8a2b63670d2ea4106417dfe4d03d58e91b3d9da045bc4dab2e0949e35bc6f
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-09T17:33:13Z"
    workItemRef:
      name: channels-sent
      uid: bf01b8bb-53a1-4885-98ac-ed00296c11fb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the mail server replied 250 2.0.0 queued as 4711
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:13Z"
    firstAttemptTime: "2027-01-09T17:33:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: <work-item.bf01b8bb-53a1-4885-98ac-ed00296c11fb.status.Overdue.1.mail@example.com>
    retryStartTime: "2027-01-09T17:33:13Z"
    sentTime: "2027-01-09T17:33:13Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c1ee1ada-31e4-4094-9caf-185fcec50a3a
    name: cm-acknowledged-2027-01-09-2119a36c-overdue-1-55cdd1c2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-acknowledged-2027-01-09-2119a36c
      uid: c1ee1ada-31e4-4094-9caf-185fcec50a3a
    uid: ef1d93e7-fa02-4567-a424-2add825869f9
  spec:
    idempotencyKey: work-item:c1ee1ada-31e4-4094-9caf-185fcec50a3a:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c1ee1ada-31e4-4094-9caf-185fcec50a3a:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-acknowledged-2027-01-09-2119a36c","type":"dev.workitem.overdue.v1","subject":"cm-acknowledged-2027-01-09-2119a36c","time":"2027-01-09T17:32:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-acknowledged-2027-01-09-2119a36c","uid":"c1ee1ada-31e4-4094-9caf-185fcec50a3a","title":"Renew
        cm-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-acknowledged","shortID":"55cdd1c2525b799d59e8b64b"}}'
      format: Webhook
    payloadDigest: sha256:65a71d5a1c48675c73d0f7b2aac70185eef1505c6e765c932f884f8c93b8b3c5
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:05Z"
    workItemRef:
      name: cm-acknowledged-2027-01-09-2119a36c
      uid: c1ee1ada-31e4-4094-9caf-185fcec50a3a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:05Z"
    firstAttemptTime: "2027-01-09T17:32:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:05Z"
    sentTime: "2027-01-09T17:32:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:26Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1004a7d8-eb74-441d-98ad-ae58f8b9c910
    name: cm-adopted-2027-01-06-cb3768d5-overdue-1-f9d2a68d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-adopted-2027-01-06-cb3768d5
      uid: 1004a7d8-eb74-441d-98ad-ae58f8b9c910
    uid: 05e12195-74f0-4b01-9b42-684dcc6ed277
  spec:
    idempotencyKey: work-item:1004a7d8-eb74-441d-98ad-ae58f8b9c910:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1004a7d8-eb74-441d-98ad-ae58f8b9c910:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-adopted-2027-01-06-cb3768d5","type":"dev.workitem.overdue.v1","subject":"cm-adopted-2027-01-06-cb3768d5","time":"2027-01-09T17:33:26Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-adopted-2027-01-06-cb3768d5","uid":"1004a7d8-eb74-441d-98ad-ae58f8b9c910","title":"Renew
        cm-adopted","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-06T00:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Renew cm-adopted","shortID":"f9d2a68d1d56a22ad37df72a"}}'
      format: Webhook
    payloadDigest: sha256:8bb3b8336ca26d5e792932dcd94d0b9edd22902cfc4b2ed00926f0ff960c9e76
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:33:26Z"
    workItemRef:
      name: cm-adopted-2027-01-06-cb3768d5
      uid: 1004a7d8-eb74-441d-98ad-ae58f8b9c910
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:26Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:26Z"
    firstAttemptTime: "2027-01-09T17:33:26Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:26Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:26Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:26Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:26Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:26Z"
    sentTime: "2027-01-09T17:33:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:06Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a156e026-90e9-4b21-862a-f4f4eed08779
    name: cm-cancelled-2027-01-09-fbed1ed6-cleared-1-1-ee9ef150
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2027-01-09-fbed1ed6
      uid: a156e026-90e9-4b21-862a-f4f4eed08779
    uid: 8f07677c-802f-48a2-90c1-2414dd4f26eb
  spec:
    idempotencyKey: work-item:a156e026-90e9-4b21-862a-f4f4eed08779:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a156e026-90e9-4b21-862a-f4f4eed08779:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2027-01-09-fbed1ed6","type":"dev.workitem.cleared.v1","subject":"cm-cancelled-2027-01-09-fbed1ed6","time":"2027-01-09T17:32:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2027-01-09-fbed1ed6","uid":"a156e026-90e9-4b21-862a-f4f4eed08779","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:06Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:a156e026-90e9-4b21-862a-f4f4eed08779:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-cancelled","shortID":"ee9ef150349a5b7df9646bd7","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:29f11032344d67a42931fc3cfb85040897096353e11c300db45bcb166975d381
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:32:06Z"
    workItemRef:
      name: cm-cancelled-2027-01-09-fbed1ed6
      uid: a156e026-90e9-4b21-862a-f4f4eed08779
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:06Z"
    firstAttemptTime: "2027-01-09T17:32:06Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:06Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:06Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:06Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:06Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:06Z"
    sentTime: "2027-01-09T17:32:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:06Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a156e026-90e9-4b21-862a-f4f4eed08779
    name: cm-cancelled-2027-01-09-fbed1ed6-overdue-1-d468c10e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-cancelled-2027-01-09-fbed1ed6
      uid: a156e026-90e9-4b21-862a-f4f4eed08779
    uid: 269c1e53-a301-4b03-957a-8f0f8e4dd7a8
  spec:
    idempotencyKey: work-item:a156e026-90e9-4b21-862a-f4f4eed08779:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a156e026-90e9-4b21-862a-f4f4eed08779:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-cancelled-2027-01-09-fbed1ed6","type":"dev.workitem.overdue.v1","subject":"cm-cancelled-2027-01-09-fbed1ed6","time":"2027-01-09T17:32:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-cancelled-2027-01-09-fbed1ed6","uid":"a156e026-90e9-4b21-862a-f4f4eed08779","title":"Renew
        cm-cancelled","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-cancelled","shortID":"d468c10ed8be3e0d6c2c0658"}}'
      format: Webhook
    payloadDigest: sha256:db6a93adcfd17674486c6e668fff3d9be7e1b329b4068e6858161556f8df4be3
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:06Z"
    workItemRef:
      name: cm-cancelled-2027-01-09-fbed1ed6
      uid: a156e026-90e9-4b21-862a-f4f4eed08779
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:06Z"
    firstAttemptTime: "2027-01-09T17:32:06Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:06Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:06Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:06Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:06Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:06Z"
    sentTime: "2027-01-09T17:32:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:06Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
    name: cm-completed-2027-01-09-07514bd9-cleared-1-1-88c7b1cd
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2027-01-09-07514bd9
      uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
    uid: 93400048-9e00-4e15-ae3f-acd2411287f3
  spec:
    idempotencyKey: work-item:33936805-6ef8-494d-9b9e-1adad411fc7b:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:33936805-6ef8-494d-9b9e-1adad411fc7b:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-completed-2027-01-09-07514bd9","type":"dev.workitem.cleared.v1","subject":"cm-completed-2027-01-09-07514bd9","time":"2027-01-09T17:32:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2027-01-09-07514bd9","uid":"33936805-6ef8-494d-9b9e-1adad411fc7b","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:05Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Completed","clears":["work-item:33936805-6ef8-494d-9b9e-1adad411fc7b:status:Overdue:1:tracker"],"headline":"Completed:
        Renew cm-completed","completedBy":"admin","shortID":"88c7b1cdfdd16995c9b0bee2","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:606746737999455bbb65ff88b987cd1b9ab51fb2e7407c1b50355a7959a25e77
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:32:06Z"
    workItemRef:
      name: cm-completed-2027-01-09-07514bd9
      uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:06Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:06Z"
    firstAttemptTime: "2027-01-09T17:32:06Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:06Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:06Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:06Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:06Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:06Z"
    sentTime: "2027-01-09T17:32:06Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
    name: cm-completed-2027-01-09-07514bd9-overdue-1-ebc364a4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-completed-2027-01-09-07514bd9
      uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
    uid: 9104dcf7-5dca-4d10-aa42-8be66ed4ffa3
  spec:
    idempotencyKey: work-item:33936805-6ef8-494d-9b9e-1adad411fc7b:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:33936805-6ef8-494d-9b9e-1adad411fc7b:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-completed-2027-01-09-07514bd9","type":"dev.workitem.overdue.v1","subject":"cm-completed-2027-01-09-07514bd9","time":"2027-01-09T17:32:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-completed-2027-01-09-07514bd9","uid":"33936805-6ef8-494d-9b9e-1adad411fc7b","title":"Renew
        cm-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-completed","shortID":"ebc364a40b4654ce6e7048ed"}}'
      format: Webhook
    payloadDigest: sha256:9dea2577b167a80eb70722ae28562ab4230e4f4bdb7d34637a0016fedc7bf114
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:05Z"
    workItemRef:
      name: cm-completed-2027-01-09-07514bd9
      uid: 33936805-6ef8-494d-9b9e-1adad411fc7b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:05Z"
    firstAttemptTime: "2027-01-09T17:32:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:05Z"
    sentTime: "2027-01-09T17:32:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 699ff120-ff45-489d-9629-dea5a6701f1f
    name: cm-deleted-2027-01-09-f1bce6b4-cleared-1-1-637c19bb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2027-01-09-f1bce6b4
      uid: 699ff120-ff45-489d-9629-dea5a6701f1f
    uid: 3a3814d9-cf93-46e8-bb1c-0e3ac1801ed8
  spec:
    idempotencyKey: work-item:699ff120-ff45-489d-9629-dea5a6701f1f:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:699ff120-ff45-489d-9629-dea5a6701f1f:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2027-01-09-f1bce6b4","type":"dev.workitem.cleared.v1","subject":"cm-deleted-2027-01-09-f1bce6b4","time":"2027-01-09T17:34:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2027-01-09-f1bce6b4","uid":"699ff120-ff45-489d-9629-dea5a6701f1f","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:09Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:699ff120-ff45-489d-9629-dea5a6701f1f:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-deleted","shortID":"637c19bbf7b4e4e6831ef7d9","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:de99dc54c6ae503b555355ed226633eb35b5d171bbebf2b8968a19d566545115
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:34:15Z"
    workItemRef:
      name: cm-deleted-2027-01-09-f1bce6b4
      uid: 699ff120-ff45-489d-9629-dea5a6701f1f
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the NotificationProvider tracker is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:15Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 699ff120-ff45-489d-9629-dea5a6701f1f
    name: cm-deleted-2027-01-09-f1bce6b4-overdue-1-501ad944
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-deleted-2027-01-09-f1bce6b4
      uid: 699ff120-ff45-489d-9629-dea5a6701f1f
    uid: 094df35d-57f0-40d8-9b60-d029248b17bd
  spec:
    idempotencyKey: work-item:699ff120-ff45-489d-9629-dea5a6701f1f:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:699ff120-ff45-489d-9629-dea5a6701f1f:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-deleted-2027-01-09-f1bce6b4","type":"dev.workitem.overdue.v1","subject":"cm-deleted-2027-01-09-f1bce6b4","time":"2027-01-09T17:32:10Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-deleted-2027-01-09-f1bce6b4","uid":"699ff120-ff45-489d-9629-dea5a6701f1f","title":"Renew
        cm-deleted","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-deleted","shortID":"501ad944cc33af8dfc9c9955"}}'
      format: Webhook
    payloadDigest: sha256:058ebcf6a8cae2630e4b91c07391121e625c20f8ee609ddf95c599127d345992
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:10Z"
    workItemRef:
      name: cm-deleted-2027-01-09-f1bce6b4
      uid: 699ff120-ff45-489d-9629-dea5a6701f1f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:10Z"
    firstAttemptTime: "2027-01-09T17:32:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:10Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:10Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:10Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:10Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:10Z"
    sentTime: "2027-01-09T17:32:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 319d1828-43df-403b-b65d-31890b87618c
    name: cm-earlier-template-overdue-2027-01-09-532fb54f-overdue-1-ae64cade
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-earlier-template-overdue-2027-01-09-532fb54f
      uid: 319d1828-43df-403b-b65d-31890b87618c
    uid: c00c2215-8b4c-4bc0-a7a6-bbfeaeb20f57
  spec:
    idempotencyKey: work-item:319d1828-43df-403b-b65d-31890b87618c:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:319d1828-43df-403b-b65d-31890b87618c:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-earlier-template-overdue-2027-01-09-532fb54f","type":"dev.workitem.overdue.v1","subject":"cm-earlier-template-overdue-2027-01-09-532fb54f","time":"2027-01-09T17:32:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-earlier-template-overdue-2027-01-09-532fb54f","uid":"319d1828-43df-403b-b65d-31890b87618c","title":"Renew
        cm-earlier-template-overdue","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-09T16:32:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-earlier-template-overdue","shortID":"ae64cadec85b5ff59f5e54c5"}}'
      format: Webhook
    payloadDigest: sha256:728693948ba46e5d906af1b80828805dc39caf121b05435843b3c576c5a27d67
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:04Z"
    workItemRef:
      name: cm-earlier-template-overdue-2027-01-09-532fb54f
      uid: 319d1828-43df-403b-b65d-31890b87618c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:04Z"
    firstAttemptTime: "2027-01-09T17:32:04Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:04Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:04Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:04Z"
    sentTime: "2027-01-09T17:32:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
    name: cm-moved-2027-01-09-965bab8b-cleared-1-1-f73990f9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2027-01-09-965bab8b
      uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
    uid: 8a74ef86-de78-42be-b2b1-d21b5cde7b33
  spec:
    idempotencyKey: work-item:acab07c6-d183-4fda-8c1c-fa7864fa474b:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:acab07c6-d183-4fda-8c1c-fa7864fa474b:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-2027-01-09-965bab8b","type":"dev.workitem.cleared.v1","subject":"cm-moved-2027-01-09-965bab8b","time":"2027-01-09T17:32:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2027-01-09-965bab8b","uid":"acab07c6-d183-4fda-8c1c-fa7864fa474b","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-04-09T17:32:07Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:acab07c6-d183-4fda-8c1c-fa7864fa474b:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved","shortID":"f73990f9edb243a46db164e3","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:aab3006c421063b2d04e1f95d38b2d2c59617fab590c9111d78fe223e10f48ff
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:32:07Z"
    workItemRef:
      name: cm-moved-2027-01-09-965bab8b
      uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:07Z"
    firstAttemptTime: "2027-01-09T17:32:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:07Z"
    sentTime: "2027-01-09T17:32:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
    name: cm-moved-2027-01-09-965bab8b-overdue-1-fb168e02
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-2027-01-09-965bab8b
      uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
    uid: 4c510815-7e68-41c6-a3ae-27e25003b2a6
  spec:
    idempotencyKey: work-item:acab07c6-d183-4fda-8c1c-fa7864fa474b:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:acab07c6-d183-4fda-8c1c-fa7864fa474b:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-2027-01-09-965bab8b","type":"dev.workitem.overdue.v1","subject":"cm-moved-2027-01-09-965bab8b","time":"2027-01-09T17:32:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-2027-01-09-965bab8b","uid":"acab07c6-d183-4fda-8c1c-fa7864fa474b","title":"Renew
        cm-moved","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:07Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved","shortID":"fb168e02a4e1b39701887a75"}}'
      format: Webhook
    payloadDigest: sha256:a6ab128471dbb8ac97405865362c2c54f4e95f35580291ed1d191423f1678838
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:07Z"
    workItemRef:
      name: cm-moved-2027-01-09-965bab8b
      uid: acab07c6-d183-4fda-8c1c-fa7864fa474b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:07Z"
    firstAttemptTime: "2027-01-09T17:32:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:07Z"
    sentTime: "2027-01-09T17:32:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
    name: cm-moved-completed-2027-01-09-f3cfc50f-cleared-1-1-dee9c0cb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2027-01-09-f3cfc50f
      uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
    uid: 77400305-671e-464d-a0d9-9aebabbb33ef
  spec:
    idempotencyKey: work-item:8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2027-01-09-f3cfc50f","type":"dev.workitem.cleared.v1","subject":"cm-moved-completed-2027-01-09-f3cfc50f","time":"2027-01-09T17:32:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2027-01-09-f3cfc50f","uid":"8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-04-09T17:32:07Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Rescheduled","clears":["work-item:8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa:status:Overdue:1:tracker"],"headline":"Rescheduled:
        Renew cm-moved-completed","shortID":"dee9c0cb5cf5a6f12f947b60","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:7bd152c0d811dd4d44b71d8115ed2f225622e150a50a552864b45d8845206468
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:32:07Z"
    workItemRef:
      name: cm-moved-completed-2027-01-09-f3cfc50f
      uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:07Z"
    firstAttemptTime: "2027-01-09T17:32:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:07Z"
    sentTime: "2027-01-09T17:32:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
    name: cm-moved-completed-2027-01-09-f3cfc50f-overdue-1-eea0149e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-moved-completed-2027-01-09-f3cfc50f
      uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
    uid: 940c4d0c-5a45-464b-940f-b3fc31ef3319
  spec:
    idempotencyKey: work-item:8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-moved-completed-2027-01-09-f3cfc50f","type":"dev.workitem.overdue.v1","subject":"cm-moved-completed-2027-01-09-f3cfc50f","time":"2027-01-09T17:32:07Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-moved-completed-2027-01-09-f3cfc50f","uid":"8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa","title":"Renew
        cm-moved-completed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:07Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-moved-completed","shortID":"eea0149e76622b26e3f1242d"}}'
      format: Webhook
    payloadDigest: sha256:4b5aba82d363c6750e471ec5bacce005a814c3d518ad60fa398d8148f1f054bb
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:07Z"
    workItemRef:
      name: cm-moved-completed-2027-01-09-f3cfc50f
      uid: 8e3d6e86-a9ab-485b-9f11-21f7c2a2b4fa
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:07Z"
    firstAttemptTime: "2027-01-09T17:32:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:07Z"
    sentTime: "2027-01-09T17:32:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d78584cd-74ab-40b0-9280-85905b331dd3
    name: cm-overdue-2027-01-09-dbc50d2c-overdue-1-b0f2c0a7
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-overdue-2027-01-09-dbc50d2c
      uid: d78584cd-74ab-40b0-9280-85905b331dd3
    uid: e0b3264a-2d00-46a6-aa70-d407793b07c3
  spec:
    idempotencyKey: work-item:d78584cd-74ab-40b0-9280-85905b331dd3:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d78584cd-74ab-40b0-9280-85905b331dd3:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-overdue-2027-01-09-dbc50d2c","type":"dev.workitem.overdue.v1","subject":"cm-overdue-2027-01-09-dbc50d2c","time":"2027-01-09T17:32:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-overdue-2027-01-09-dbc50d2c","uid":"d78584cd-74ab-40b0-9280-85905b331dd3","title":"Renew
        cm-overdue","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:04Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-overdue","shortID":"b0f2c0a788a62305fe642417"}}'
      format: Webhook
    payloadDigest: sha256:49b3d0b70f406f602626cf5302b18b911da2b78c7316d06752bb70e124ea08ab
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:04Z"
    workItemRef:
      name: cm-overdue-2027-01-09-dbc50d2c
      uid: d78584cd-74ab-40b0-9280-85905b331dd3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:04Z"
    firstAttemptTime: "2027-01-09T17:32:04Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:04Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:04Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:04Z"
    sentTime: "2027-01-09T17:32:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9
    name: cm-reassigned-2027-01-09-ca9a73e8-overdue-1-29992903
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reassigned-2027-01-09-ca9a73e8
      uid: 0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9
    uid: 86a9281d-8f20-4df7-b87d-a4677a61fee6
  spec:
    idempotencyKey: work-item:0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-reassigned-2027-01-09-ca9a73e8","type":"dev.workitem.overdue.v1","subject":"cm-reassigned-2027-01-09-ca9a73e8","time":"2027-01-09T17:32:06Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reassigned-2027-01-09-ca9a73e8","uid":"0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9","title":"Renew
        cm-reassigned","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:06Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-reassigned","shortID":"29992903841b1929b676e02a"}}'
      format: Webhook
    payloadDigest: sha256:3c7fba965a90e5f15e68a85fb6decb7b87f1149b53ee4f9cf0c0d6172b071462
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:06Z"
    workItemRef:
      name: cm-reassigned-2027-01-09-ca9a73e8
      uid: 0150c877-ec2a-4dc1-89d3-6a0db3c3c0c9
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:07Z"
    firstAttemptTime: "2027-01-09T17:32:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:07Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:07Z"
    sentTime: "2027-01-09T17:32:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ddec7e3b-e868-426b-a306-5672e7283b9c
    name: cm-reminded-2027-01-12-d041394c-reminder-604800-1799712000-1-dc32786d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-reminded-2027-01-12-d041394c
      uid: ddec7e3b-e868-426b-a306-5672e7283b9c
    uid: fe4775b1-3d1e-4ced-a360-964a08488057
  spec:
    idempotencyKey: work-item:ddec7e3b-e868-426b-a306-5672e7283b9c:status:Reminder-604800-1799712000:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ddec7e3b-e868-426b-a306-5672e7283b9c:status:Reminder-604800-1799712000:1:tracker","source":"/namespaces/released/workitems/cm-reminded-2027-01-12-d041394c","type":"dev.workitem.reminder.v1","subject":"cm-reminded-2027-01-12-d041394c","time":"2027-01-09T17:32:04Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-reminded-2027-01-12-d041394c","uid":"ddec7e3b-e868-426b-a306-5672e7283b9c","title":"Renew
        cm-reminded","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-12T00:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        12 January 2027, 00:00 UTC: Renew cm-reminded","shortID":"dc32786da63432e07c1010de"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:55ec2574a3e39cae722e17be7b5d345a167416d212f399ead001725e587acde5
    providerName: tracker
    transition: Reminder
    transitionTime: "2027-01-09T17:32:04Z"
    workItemRef:
      name: cm-reminded-2027-01-12-d041394c
      uid: ddec7e3b-e868-426b-a306-5672e7283b9c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:04Z"
    firstAttemptTime: "2027-01-09T17:32:04Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:04Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:04Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:04Z"
    sentTime: "2027-01-09T17:32:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b3b472b0-1098-4943-b8d2-6922e4dbeb3d
    name: cm-retained-2027-01-06-31348fc6-overdue-1-6be235fe
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-retained-2027-01-06-31348fc6
      uid: b3b472b0-1098-4943-b8d2-6922e4dbeb3d
    uid: e713f382-5163-4751-b1b3-cc2f099d6976
  spec:
    idempotencyKey: work-item:b3b472b0-1098-4943-b8d2-6922e4dbeb3d:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b3b472b0-1098-4943-b8d2-6922e4dbeb3d:status:Overdue:1:plain","source":"/namespaces/released/workitems/cm-retained-2027-01-06-31348fc6","type":"dev.workitem.overdue.v1","subject":"cm-retained-2027-01-06-31348fc6","time":"2027-01-09T17:32:03Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-retained-2027-01-06-31348fc6","uid":"b3b472b0-1098-4943-b8d2-6922e4dbeb3d","title":"Renew
        cm-retained","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-06T00:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Renew cm-retained","shortID":"6be235fe247a0e78ba751bbd"}}'
      format: Webhook
    payloadDigest: sha256:52bdc81f610521037c8cecc12ab8d43924965354a88672cd14e0b3f086f45523
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:03Z"
    workItemRef:
      name: cm-retained-2027-01-06-31348fc6
      uid: b3b472b0-1098-4943-b8d2-6922e4dbeb3d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:03Z"
    firstAttemptTime: "2027-01-09T17:32:03Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:03Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:03Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:03Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:03Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:03Z"
    sentTime: "2027-01-09T17:32:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f6030d62-d42f-4443-a927-7862df8a71b3
    name: cm-snoozed-2027-01-09-c8512c3d-cleared-1-1-901eb6e5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2027-01-09-c8512c3d
      uid: f6030d62-d42f-4443-a927-7862df8a71b3
    uid: 2da5683e-0337-48e9-af10-24e46e222acb
  spec:
    idempotencyKey: work-item:f6030d62-d42f-4443-a927-7862df8a71b3:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f6030d62-d42f-4443-a927-7862df8a71b3:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2027-01-09-c8512c3d","type":"dev.workitem.cleared.v1","subject":"cm-snoozed-2027-01-09-c8512c3d","time":"2027-01-09T17:32:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2027-01-09-c8512c3d","uid":"f6030d62-d42f-4443-a927-7862df8a71b3","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:05Z","snoozedUntil":"2027-01-10T17:32:05Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Snoozed","clears":["work-item:f6030d62-d42f-4443-a927-7862df8a71b3:status:Overdue:1:tracker"],"headline":"Snoozed:
        Renew cm-snoozed","shortID":"901eb6e51d97d97125494ecd"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:9431bbb5cd10cb330460429770c7cbf3c43fdd2f8269bc64bac0217334957371
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:32:05Z"
    workItemRef:
      name: cm-snoozed-2027-01-09-c8512c3d
      uid: f6030d62-d42f-4443-a927-7862df8a71b3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:05Z"
    firstAttemptTime: "2027-01-09T17:32:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:05Z"
    sentTime: "2027-01-09T17:32:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f6030d62-d42f-4443-a927-7862df8a71b3
    name: cm-snoozed-2027-01-09-c8512c3d-overdue-1-96211826
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-snoozed-2027-01-09-c8512c3d
      uid: f6030d62-d42f-4443-a927-7862df8a71b3
    uid: 13822091-a0fd-449f-9c0c-029d45e9d680
  spec:
    idempotencyKey: work-item:f6030d62-d42f-4443-a927-7862df8a71b3:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f6030d62-d42f-4443-a927-7862df8a71b3:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-snoozed-2027-01-09-c8512c3d","type":"dev.workitem.overdue.v1","subject":"cm-snoozed-2027-01-09-c8512c3d","time":"2027-01-09T17:32:05Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-snoozed-2027-01-09-c8512c3d","uid":"f6030d62-d42f-4443-a927-7862df8a71b3","title":"Renew
        cm-snoozed","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:05Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-snoozed","shortID":"9621182602b611ad9fa2a6d2"}}'
      format: Webhook
    payloadDigest: sha256:6d18e81d3e58a0cdb01bce427967a6d78d48f2c30da9a1a8c0f29f885f65fdee
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:05Z"
    workItemRef:
      name: cm-snoozed-2027-01-09-c8512c3d
      uid: f6030d62-d42f-4443-a927-7862df8a71b3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:05Z"
    firstAttemptTime: "2027-01-09T17:32:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:05Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:05Z"
    sentTime: "2027-01-09T17:32:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
    name: cm-withdrawn-2027-01-09-d44eef11-cleared-1-1-387acb4a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2027-01-09-d44eef11
      uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
    uid: b3d9a4a6-d3ef-46bb-a584-30be68820156
  spec:
    idempotencyKey: work-item:c87c055c-6ff4-4d80-b7b0-8dc8e26a1371:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c87c055c-6ff4-4d80-b7b0-8dc8e26a1371:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2027-01-09-d44eef11","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-2027-01-09-d44eef11","time":"2027-01-09T17:32:10Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2027-01-09-d44eef11","uid":"c87c055c-6ff4-4d80-b7b0-8dc8e26a1371","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:09Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:c87c055c-6ff4-4d80-b7b0-8dc8e26a1371:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn","shortID":"387acb4a9f45b1e5351fb406","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:8bd27b26e135195ec5baf61dcfad9c1882fffc0192f3c1095267b26ba3ed1d83
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:32:10Z"
    workItemRef:
      name: cm-withdrawn-2027-01-09-d44eef11
      uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:10Z"
      message: the receiver returned HTTP 400; a replay sends the same 820 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2027-01-09-d44eef11-cleared-1-1-387acb4a`
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the receiver returned HTTP 400; a replay sends the same 820 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        cm-withdrawn-2027-01-09-d44eef11-cleared-1-1-387acb4a`
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2027-01-09T17:32:15Z"
    firstAttemptTime: "2027-01-09T17:32:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:10Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:32:10Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:10Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:32:10Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2027-01-09T17:32:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
    name: cm-withdrawn-2027-01-09-d44eef11-overdue-1-33f95c49
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-2027-01-09-d44eef11
      uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
    uid: 796dcd90-fb19-41f8-bf2d-041f0df77dde
  spec:
    idempotencyKey: work-item:c87c055c-6ff4-4d80-b7b0-8dc8e26a1371:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c87c055c-6ff4-4d80-b7b0-8dc8e26a1371:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-2027-01-09-d44eef11","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-2027-01-09-d44eef11","time":"2027-01-09T17:32:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-2027-01-09-d44eef11","uid":"c87c055c-6ff4-4d80-b7b0-8dc8e26a1371","title":"Renew
        cm-withdrawn","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:09Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn","shortID":"33f95c499804199c8a0836cc"}}'
      format: Webhook
    payloadDigest: sha256:75077dcaef5329f6412db45b4a3be7900a0386e39373b1e4a5106871d0f18015
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:09Z"
    workItemRef:
      name: cm-withdrawn-2027-01-09-d44eef11
      uid: c87c055c-6ff4-4d80-b7b0-8dc8e26a1371
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:09Z"
    firstAttemptTime: "2027-01-09T17:32:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:09Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:09Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:09Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:09Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:09Z"
    sentTime: "2027-01-09T17:32:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:09Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
    name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-cleared-1-1-0cd24e61
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3
      uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
    uid: f37f626a-4138-4c78-b5a6-1d9d5bab5c54
  spec:
    idempotencyKey: work-item:606fb218-0cb0-4a4f-be0f-fe818db2330a:status:Cleared-1:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:606fb218-0cb0-4a4f-be0f-fe818db2330a:status:Cleared-1:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2027-01-09-8f80b7d3","type":"dev.workitem.cleared.v1","subject":"cm-withdrawn-acknowledged-2027-01-09-8f80b7d3","time":"2027-01-09T17:32:09Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2027-01-09-8f80b7d3","uid":"606fb218-0cb0-4a4f-be0f-fe818db2330a","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:08Z","transition":"Cleared","occurrence":1,"escalationLevel":0,"reason":"Cancelled","clears":["work-item:606fb218-0cb0-4a4f-be0f-fe818db2330a:status:Overdue:1:tracker"],"headline":"Cancelled:
        Renew cm-withdrawn-acknowledged","shortID":"0cd24e61971ebf4bda712e84","deadlineEnded":true}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:1dc4d3b8f8cecba69e525d808cde2c98c28285b0e4d35c44fd3182a1c6205bcb
    providerName: tracker
    transition: Cleared
    transitionTime: "2027-01-09T17:32:09Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3
      uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:09Z"
    firstAttemptTime: "2027-01-09T17:32:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:09Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:09Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:09Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:09Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:09Z"
    sentTime: "2027-01-09T17:32:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:08Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
    name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3-overdue-1-9fc90881
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3
      uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
    uid: 0ed3737d-b083-4ab6-9446-109a011857b1
  spec:
    idempotencyKey: work-item:606fb218-0cb0-4a4f-be0f-fe818db2330a:status:Overdue:1:tracker
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:606fb218-0cb0-4a4f-be0f-fe818db2330a:status:Overdue:1:tracker","source":"/namespaces/released/workitems/cm-withdrawn-acknowledged-2027-01-09-8f80b7d3","type":"dev.workitem.overdue.v1","subject":"cm-withdrawn-acknowledged-2027-01-09-8f80b7d3","time":"2027-01-09T17:32:08Z","datacontenttype":"application/json","data":{"namespace":"released","name":"cm-withdrawn-acknowledged-2027-01-09-8f80b7d3","uid":"606fb218-0cb0-4a4f-be0f-fe818db2330a","title":"Renew
        cm-withdrawn-acknowledged","description":"","assignee":"ada","priority":"High","dueTime":"2027-01-09T16:32:08Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Renew cm-withdrawn-acknowledged","shortID":"9fc908812bf2e519a88cca4e"}}'
      format: Webhook
    payloadDigest: sha256:8f4925fe6127267d29c1613fdbc508a5de3ed4263bb41283961fc47eaf76770a
    providerName: tracker
    transition: Overdue
    transitionTime: "2027-01-09T17:32:08Z"
    workItemRef:
      name: cm-withdrawn-acknowledged-2027-01-09-8f80b7d3
      uid: 606fb218-0cb0-4a4f-be0f-fe818db2330a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:08Z"
    firstAttemptTime: "2027-01-09T17:32:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:08Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:08Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:08Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:08Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:08Z"
    sentTime: "2027-01-09T17:32:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
    name: commented-closing-cleared-1-1-05b5aea3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-closing
      uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
    uid: e401537e-cfab-4906-96d3-38acb55abbd6
  spec:
    idempotencyKey: work-item:565fc0d8-56bb-4c6e-8696-8a0a3a475985:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
        `kubectl workitem ack commented-closing -n released --due 2027-01-09T17:32:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
        --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-closing -n released --due 2027-01-09T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-closing (due 9 January 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 11@9fa51459
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Work item:** `released/commented-closing`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:a9dc01594d8d4780094c094efa1cbb800fa5c8d5e7b321c0b94fbe25aea18d3d
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-09T17:33:13Z"
    workItemRef:
      name: commented-closing
      uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the NotificationProvider commenting is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the NotificationProvider commenting is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:13Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: commented-closing-cleared-deletion-34c06aece147-1-30e9dd64
    namespace: released
    uid: 2bcfbb85-30d9-45fb-b108-0e805c3949ce
  spec:
    idempotencyKey: work-item:565fc0d8-56bb-4c6e-8696-8a0a3a475985:status:Cleared-deletion-34c06aece147:1:commenting
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:565fc0d8-56bb-4c6e-8696-8a0a3a475985:ticket:1:commenting","item":{"namespace":"","name":"","uid":"","title":"commented-closing","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:ce3d17ae9333887f9a4aefec61c55f15f532a4c0e94a6b3b0e236415b7da4222
    providerName: commenting
    transition: Cleared
    workItemRef:
      name: commented-closing
      uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 11@9fa51459
    ticketIdentity: 3dd9c099.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
    name: commented-closing-overdue-1-d4098ace
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-closing
      uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
    uid: 352d03ad-07c4-4725-9301-4c25cf2a912a
  spec:
    idempotencyKey: work-item:565fc0d8-56bb-4c6e-8696-8a0a3a475985:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
        `kubectl workitem ack commented-closing -n released --due 2027-01-09T17:32:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
        --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-closing -n released --due 2027-01-09T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-closing (due 9 January 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-closing`\n\nAcknowledge:
          `kubectl workitem ack commented-closing -n released --due 2027-01-09T17:32:12Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-closing -n released
          --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-closing -n released --due 2027-01-09T17:32:12Z`"}'
        update: '{"state":"open","title":"commented-closing (due 9 January 2027, 17:32
          UTC)"}'
    payloadDigest: sha256:66fe499ef6d5f11c94ed0253a87364139ad62ad04ab3fa8d0f1abb97e09356b9
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-09T17:33:11Z"
    workItemRef:
      name: commented-closing
      uid: 565fc0d8-56bb-4c6e-8696-8a0a3a475985
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the receiver returned HTTP 201 and created the ticket 11
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:11Z"
    firstAttemptTime: "2027-01-09T17:33:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 11
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 11
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 11@9fa51459
    retryStartTime: "2027-01-09T17:33:11Z"
    sentTime: "2027-01-09T17:33:11Z"
    ticketIdentity: 3dd9c099.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:12Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
    name: commented-completed-cleared-1-1-5d1c5b93
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-completed
      uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
    uid: 32f3fa81-5624-4122-8021-3abe060ceec8
  spec:
    idempotencyKey: work-item:895483f9-81c0-48bc-9e45-54f7aa385d1b:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
        `kubectl workitem ack commented-completed -n released --due 2027-01-09T17:32:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
        --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-completed -n released --due 2027-01-09T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-completed (due 9 January 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 9@9fa51459
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Work item:** `released/commented-completed`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:cff7391e230e414574aa9d9a97664a6c8d88e74a4f897238cc831fa9094e6583
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-09T17:33:12Z"
    workItemRef:
      name: commented-completed
      uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:12Z"
    firstAttemptTime: "2027-01-09T17:33:12Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:12Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:12Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:12Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:12Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 9@9fa51459
    retryStartTime: "2027-01-09T17:33:12Z"
    sentTime: "2027-01-09T17:33:12Z"
    ticketIdentity: 6ad4a6b1.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
    name: commented-completed-overdue-1-5631f9d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-completed
      uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
    uid: 2957d33c-bcbe-4a68-a915-1f9de391713c
  spec:
    idempotencyKey: work-item:895483f9-81c0-48bc-9e45-54f7aa385d1b:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
        `kubectl workitem ack commented-completed -n released --due 2027-01-09T17:32:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
        --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-completed -n released --due 2027-01-09T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-completed (due 9 January 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-completed`\n\nAcknowledge:
          `kubectl workitem ack commented-completed -n released --due 2027-01-09T17:32:12Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-completed -n released
          --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-completed -n released --due 2027-01-09T17:32:12Z`"}'
        update: '{"state":"open","title":"commented-completed (due 9 January 2027,
          17:32 UTC)"}'
    payloadDigest: sha256:5a2509f7754f69f8df4b2f4f9d0f050be8ba2c88db08d3eb76865d513c4a2082
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-09T17:33:11Z"
    workItemRef:
      name: commented-completed
      uid: 895483f9-81c0-48bc-9e45-54f7aa385d1b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the receiver returned HTTP 201 and created the ticket 9
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:11Z"
    firstAttemptTime: "2027-01-09T17:33:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 9
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 9@9fa51459
    retryStartTime: "2027-01-09T17:33:11Z"
    sentTime: "2027-01-09T17:33:11Z"
    ticketIdentity: 6ad4a6b1.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:12Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
    name: commented-renewed-cleared-1-1-0c3748d8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
    uid: 0d2d695a-fe53-46d0-b390-d884222c1c88
  spec:
    idempotencyKey: work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Completed**\n\n- **Next due:** Friday, 5 November 2027, 17:32
        UTC\n- **Work item:** `released/commented-renewed`\n\nAcknowledge: `kubectl
        workitem ack commented-renewed -n released --due 2027-11-05T17:32:12Z --for
        24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released --due
        2027-11-05T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-renewed -n released --due 2027-11-05T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-renewed (due 5 November 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 10@9fa51459
      ticket:
        comment: '{"body":"**Completed** by `admin`\n\n- **Next due:** Friday, 5 November
          2027, 17:32 UTC\n- **Work item:** `released/commented-renewed`"}'
        update: '{"state":"closed"}'
    payloadDigest: sha256:cecac90bba7f4485bc8d216a76942837be9fce92e2e7ae6b621b04e1c9b307de
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-09T17:33:12Z"
    workItemRef:
      name: commented-renewed
      uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 10
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:12Z"
    firstAttemptTime: "2027-01-09T17:33:12Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:12Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:12Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:12Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:12Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 10@9fa51459
    retryStartTime: "2027-01-09T17:33:12Z"
    sentTime: "2027-01-09T17:33:12Z"
    ticketIdentity: 7a5df5ff.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: commented-renewed-cleared-deletion-90e499c7df4b-1-1e8c846e
    namespace: released
    uid: 0ef9daa2-2876-4ba0-be72-5432d23443ae
  spec:
    idempotencyKey: work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:status:Cleared-deletion-90e499c7df4b:1:commenting
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:ticket:2:commenting","item":{"namespace":"","name":"","uid":"","title":"commented-renewed","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:30914e908e3898962e9199363dac3cafa5b3ac86e3a450ce7426bf138cc36656
    providerName: commenting
    transition: Cleared
    workItemRef:
      name: commented-renewed
      uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 12@9fa51459
    ticketIdentity: "16594094."
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
    name: commented-renewed-overdue-1-9f213a42
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
    uid: ad187250-caef-45d8-b90a-92c7869ad343
  spec:
    idempotencyKey: work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
        `kubectl workitem ack commented-renewed -n released --due 2027-01-09T17:32:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released
        --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-renewed -n released --due 2027-01-09T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-renewed (due 9 January 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
          `kubectl workitem ack commented-renewed -n released --due 2027-01-09T17:32:12Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-renewed -n released
          --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-renewed -n released --due 2027-01-09T17:32:12Z`"}'
        update: '{"state":"open","title":"commented-renewed (due 9 January 2027, 17:32
          UTC)"}'
    payloadDigest: sha256:02fce1a2fc38888e5951967569f3d903723e2ca82273c86dfbc50aac66030a50
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-09T17:33:11Z"
    workItemRef:
      name: commented-renewed
      uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the receiver returned HTTP 201 and created the ticket 10
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:11Z"
    firstAttemptTime: "2027-01-09T17:33:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 10
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 10@9fa51459
    retryStartTime: "2027-01-09T17:33:11Z"
    sentTime: "2027-01-09T17:33:11Z"
    ticketIdentity: 7a5df5ff.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
    name: commented-renewed-reminder-31536000-1825435932-2-8b0a30a0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-renewed
      uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
    uid: f5292f42-a99d-443f-a560-a62dca325770
  spec:
    idempotencyKey: work-item:f22bf7e2-9051-4257-9cf4-f1d53f402bec:status:Reminder-31536000-1825435932:2:commenting
    occurrence: 2
    payload:
      body: '{"body":"**Reminder**\n\n- **Due:** Friday, 5 November 2027, 17:32 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
        `kubectl workitem ack commented-renewed -n released --due 2027-11-05T17:32:12Z
        --for 24h`\n\nMark as done: `kubectl workitem complete commented-renewed -n
        released --due 2027-11-05T17:32:12Z`\n\n_This was the state when the issue
        was opened. If there are comments, the latest has the current due time and
        commands. Closing this issue does not complete the work item._","title":"commented-renewed
        (due 5 November 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Reminder**\n\n- **Due:** Friday, 5 November 2027, 17:32
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-renewed`\n\nAcknowledge:
          `kubectl workitem ack commented-renewed -n released --due 2027-11-05T17:32:12Z
          --for 24h`\n\nMark as done: `kubectl workitem complete commented-renewed
          -n released --due 2027-11-05T17:32:12Z`"}'
        update: '{"state":"open","title":"commented-renewed (due 5 November 2027,
          17:32 UTC)"}'
    payloadDigest: sha256:1b3acc4e9c96aaa3eee7d945d7c19e852bf1a44253b66d3a8e26da1b3489f173
    providerName: commenting
    transition: Reminder
    transitionTime: "2027-01-09T17:33:13Z"
    workItemRef:
      name: commented-renewed
      uid: f22bf7e2-9051-4257-9cf4-f1d53f402bec
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:13Z"
      message: the receiver returned HTTP 201 and created the ticket 12
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:13Z"
    firstAttemptTime: "2027-01-09T17:33:13Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 12
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:13Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 12
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:13Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 12@9fa51459
    retryStartTime: "2027-01-09T17:33:13Z"
    sentTime: "2027-01-09T17:33:13Z"
    ticketIdentity: "16594094."
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:12Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
    name: commented-snoozed-cleared-1-1-4ad48425
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-snoozed
      uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
    uid: f37b15f9-711c-463e-917a-a4a3ca296132
  spec:
    idempotencyKey: work-item:2961ef37-200b-4bc1-a1c0-99ef57001233:status:Cleared-1:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Snoozed**\n\n- **Due:** Saturday, 9 January 2027, 17:32 UTC\n-
        **Snoozed until:** Sunday, 10 January 2027, 17:33 UTC\n- **Assignee:** None\n-
        **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
        `kubectl workitem ack commented-snoozed -n released --due 2027-01-09T17:32:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
        --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-snoozed -n released --due 2027-01-09T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-snoozed (due 9 January 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      replyTo: 8@9fa51459
      ticket:
        comment: '{"body":"**Snoozed** by `admin`\n\n- **Due:** Saturday, 9 January
          2027, 17:32 UTC\n- **Snoozed until:** Sunday, 10 January 2027, 17:33 UTC\n-
          **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nMark
          as done: `kubectl workitem complete commented-snoozed -n released --due
          2027-01-09T17:32:12Z`"}'
        update: '{"state":"open","title":"commented-snoozed (due 9 January 2027, 17:32
          UTC)"}'
    payloadDigest: sha256:1f83b9fb9f0295f1fbcda96dd7d52929558f329ee8e3b068c1fa80e7d19f8eec
    providerName: commenting
    transition: Cleared
    transitionTime: "2027-01-09T17:33:12Z"
    workItemRef:
      name: commented-snoozed
      uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:12Z"
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:12Z"
    firstAttemptTime: "2027-01-09T17:33:12Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:12Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:12Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:12Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and added a comment to the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:12Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 8@9fa51459
    retryStartTime: "2027-01-09T17:33:12Z"
    sentTime: "2027-01-09T17:33:12Z"
    ticketIdentity: 9aaf689f.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: commented-snoozed-cleared-deletion-91344e0d093f-1-9093f7c3
    namespace: released
    uid: f7b20cf3-8acf-45a8-bcff-5a51322db392
  spec:
    idempotencyKey: work-item:2961ef37-200b-4bc1-a1c0-99ef57001233:status:Cleared-deletion-91344e0d093f:1:commenting
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:2961ef37-200b-4bc1-a1c0-99ef57001233:ticket:1:commenting","item":{"namespace":"","name":"","uid":"","title":"commented-snoozed","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:57d136c7254d8739b69248438b7b12c06b08646c9589638c1b3bd36402011028
    providerName: commenting
    transition: Cleared
    workItemRef:
      name: commented-snoozed
      uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 8@9fa51459
    ticketIdentity: 9aaf689f.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:11Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
    name: commented-snoozed-overdue-1-469da720
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: commented-snoozed
      uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
    uid: 81c7be1a-55c4-47fa-a728-99f12a4282ca
  spec:
    idempotencyKey: work-item:2961ef37-200b-4bc1-a1c0-99ef57001233:status:Overdue:1:commenting
    occurrence: 1
    payload:
      body: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32 UTC\n-
        **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
        `kubectl workitem ack commented-snoozed -n released --due 2027-01-09T17:32:12Z
        --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
        --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem complete
        commented-snoozed -n released --due 2027-01-09T17:32:12Z`\n\n_This was the
        state when the issue was opened. If there are comments, the latest has the
        current due time and commands. Closing this issue does not complete the work
        item._","title":"commented-snoozed (due 9 January 2027, 17:32 UTC)"}'
      contentType: application/json
      format: Ticket
      ticket:
        comment: '{"body":"**Overdue**\n\n- **Due:** Saturday, 9 January 2027, 17:32
          UTC\n- **Assignee:** None\n- **Priority:** Normal\n- **Work item:** `released/commented-snoozed`\n\nAcknowledge:
          `kubectl workitem ack commented-snoozed -n released --due 2027-01-09T17:32:12Z
          --for 24h`\n\nSnooze: `kubectl workitem snooze commented-snoozed -n released
          --due 2027-01-09T17:32:12Z --for 2h`\n\nMark as done: `kubectl workitem
          complete commented-snoozed -n released --due 2027-01-09T17:32:12Z`"}'
        update: '{"state":"open","title":"commented-snoozed (due 9 January 2027, 17:32
          UTC)"}'
    payloadDigest: sha256:14ba8357bd0878e329e06aabef998df16e742d8f0a8847cb0c534587640dbcf9
    providerName: commenting
    transition: Overdue
    transitionTime: "2027-01-09T17:33:11Z"
    workItemRef:
      name: commented-snoozed
      uid: 2961ef37-200b-4bc1-a1c0-99ef57001233
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the receiver returned HTTP 201 and created the ticket 8
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:11Z"
    firstAttemptTime: "2027-01-09T17:33:11Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:11Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 8
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:11Z"
    observedCorrectionTime: "2027-01-09T17:33:11Z"
    observedGeneration: 1
    phase: Sent
    receipt: 8@9fa51459
    retryStartTime: "2027-01-09T17:33:11Z"
    sentTime: "2027-01-09T17:33:11Z"
    ticketIdentity: 9aaf689f.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ad52856c-1214-42b3-8888-cda701ba75a7
    name: completed-overdue-1-237862f3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: ad52856c-1214-42b3-8888-cda701ba75a7
    uid: 8f80deb5-d5de-42a4-a863-31bdad5bc2ee
  spec:
    idempotencyKey: work-item:ad52856c-1214-42b3-8888-cda701ba75a7:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ad52856c-1214-42b3-8888-cda701ba75a7:status:Overdue:1:plain","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"ad52856c-1214-42b3-8888-cda701ba75a7","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"237862f386a7f8d972dc87d8"}}'
      format: Webhook
    payloadDigest: sha256:f14ba8476f5ad1e199854db660ebe7f96fce003391d96e47879471433caf2cba
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: completed
      uid: ad52856c-1214-42b3-8888-cda701ba75a7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ad52856c-1214-42b3-8888-cda701ba75a7
    name: completed-overdue-1-a4c744b5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed
      uid: ad52856c-1214-42b3-8888-cda701ba75a7
    uid: 6f3efd4d-fa35-4fa1-9271-14476c697c68
  spec:
    idempotencyKey: work-item:ad52856c-1214-42b3-8888-cda701ba75a7:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ad52856c-1214-42b3-8888-cda701ba75a7:status:Overdue:1:accepting","source":"/namespaces/released/workitems/completed","type":"dev.workitem.overdue.v1","subject":"completed","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed","uid":"ad52856c-1214-42b3-8888-cda701ba75a7","title":"Do
        completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed","shortID":"a4c744b5ae7470b786ec9a06"}}'
      format: Webhook
    payloadDigest: sha256:4bc2f7e1c4a335f3e0d6cc642ebcd39ed4f39588fbebafeedc1758bc62963736
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: completed
      uid: ad52856c-1214-42b3-8888-cda701ba75a7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 41e6401d-ed80-4429-8d95-3cc4534cfe5d
    name: completed-unheard-overdue-1-5196384a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: completed-unheard
      uid: 41e6401d-ed80-4429-8d95-3cc4534cfe5d
    uid: ca70eb3a-56ab-4e36-80a1-8d5fac3395dc
  spec:
    idempotencyKey: work-item:41e6401d-ed80-4429-8d95-3cc4534cfe5d:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:41e6401d-ed80-4429-8d95-3cc4534cfe5d:status:Overdue:1:suspended","source":"/namespaces/released/workitems/completed-unheard","type":"dev.workitem.overdue.v1","subject":"completed-unheard","time":"2027-01-09T17:34:17Z","datacontenttype":"application/json","data":{"namespace":"released","name":"completed-unheard","uid":"41e6401d-ed80-4429-8d95-3cc4534cfe5d","title":"Do
        completed-unheard","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:18Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do completed-unheard","shortID":"5196384ae436cf7f3a695927"}}'
      format: Webhook
    payloadDigest: sha256:e2df40dee288a90847d6f45fe0764ceb8c3ac83fbc9999f3e1c938ae4af5d5ea
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    workItemRef:
      name: completed-unheard
      uid: 41e6401d-ed80-4429-8d95-3cc4534cfe5d
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the WorkItem was completed
      observedGeneration: 1
      reason: WorkItemCompleted
      status: "False"
      type: Delivered
    finishedTime: "2027-01-09T17:34:17Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Superseded
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 280cf279-982c-402e-ab05-939d0f206825
    name: date-completed-overdue-1-928959c6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: date-completed
      uid: 280cf279-982c-402e-ab05-939d0f206825
    uid: e320c263-4ee6-4872-9580-2320d58033ac
  spec:
    idempotencyKey: work-item:280cf279-982c-402e-ab05-939d0f206825:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:280cf279-982c-402e-ab05-939d0f206825:status:Overdue:1:plain","source":"/namespaces/released/workitems/date-completed","type":"dev.workitem.overdue.v1","subject":"date-completed","time":"2027-01-09T17:32:58Z","datacontenttype":"application/json","data":{"namespace":"released","name":"date-completed","uid":"280cf279-982c-402e-ab05-939d0f206825","title":"Do
        date-completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T14:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Do date-completed","shortID":"928959c687e1c6a58cee598f","dueDay":"2027-01-06","timeZone":"Etc/GMT+5"}}'
      format: Webhook
    payloadDigest: sha256:ec36513e3e9fba141e732fddc2e5286c8c232a8e19adae8fe5dd04d5c4318adc
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:58Z"
    workItemRef:
      name: date-completed
      uid: 280cf279-982c-402e-ab05-939d0f206825
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:58Z"
    firstAttemptTime: "2027-01-09T17:32:58Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:58Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:58Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:58Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:58Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:58Z"
    sentTime: "2027-01-09T17:32:58Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a619fe2c-0db8-46b4-90c5-6d445fed07b3
    name: date-renewed-overdue-1-90e6ef69
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: date-renewed
      uid: a619fe2c-0db8-46b4-90c5-6d445fed07b3
    uid: 0485fbda-9a46-4987-b301-8d073abccc86
  spec:
    idempotencyKey: work-item:a619fe2c-0db8-46b4-90c5-6d445fed07b3:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a619fe2c-0db8-46b4-90c5-6d445fed07b3:status:Overdue:1:plain","source":"/namespaces/released/workitems/date-renewed","type":"dev.workitem.overdue.v1","subject":"date-renewed","time":"2027-01-09T17:32:58Z","datacontenttype":"application/json","data":{"namespace":"released","name":"date-renewed","uid":"a619fe2c-0db8-46b4-90c5-6d445fed07b3","title":"Do
        date-renewed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T14:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"3
        days overdue: Do date-renewed","shortID":"90e6ef698ad77933cabeb571","dueDay":"2027-01-06","timeZone":"Etc/GMT+5"}}'
      format: Webhook
    payloadDigest: sha256:5cd5ed940ee4be2af52108b6e0fa306d2d9a14199d4126f457980c3e775c12ea
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:58Z"
    workItemRef:
      name: date-renewed
      uid: a619fe2c-0db8-46b4-90c5-6d445fed07b3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:58Z"
    firstAttemptTime: "2027-01-09T17:32:58Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:58Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:58Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:58Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:58Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:58Z"
    sentTime: "2027-01-09T17:32:58Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:58Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 61ac6296-2488-4f7f-bb7c-29cf4f31cd74
    name: date-today-overdue-1-1a938b0b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: date-today
      uid: 61ac6296-2488-4f7f-bb7c-29cf4f31cd74
    uid: 34045b91-5e8e-4447-be45-9bc05ea48e46
  spec:
    idempotencyKey: work-item:61ac6296-2488-4f7f-bb7c-29cf4f31cd74:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:61ac6296-2488-4f7f-bb7c-29cf4f31cd74:status:Overdue:1:plain","source":"/namespaces/released/workitems/date-today","type":"dev.workitem.overdue.v1","subject":"date-today","time":"2027-01-09T17:32:58Z","datacontenttype":"application/json","data":{"namespace":"released","name":"date-today","uid":"61ac6296-2488-4f7f-bb7c-29cf4f31cd74","title":"Do
        date-today","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T14:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Due
        today (9 January): Do date-today","shortID":"1a938b0b185c44dddcf2af64","dueDay":"2027-01-09","timeZone":"Etc/GMT+5"}}'
      format: Webhook
    payloadDigest: sha256:04622979576e1b8f5099d7bfec1a710680df321739c4e6312678a5bb9279b472
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:58Z"
    workItemRef:
      name: date-today
      uid: 61ac6296-2488-4f7f-bb7c-29cf4f31cd74
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:58Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:58Z"
    firstAttemptTime: "2027-01-09T17:32:58Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:58Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:58Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:58Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:58Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:58Z"
    sentTime: "2027-01-09T17:32:58Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:57Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1b47ae48-510d-4f4b-a801-ca02d07b9df0
    name: day-overdue-overdue-1-aad9a845
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: day-overdue
      uid: 1b47ae48-510d-4f4b-a801-ca02d07b9df0
    uid: d4876f30-ef45-4609-9a5a-5afa6fa2f060
  spec:
    idempotencyKey: work-item:1b47ae48-510d-4f4b-a801-ca02d07b9df0:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1b47ae48-510d-4f4b-a801-ca02d07b9df0:status:Overdue:1:plain","source":"/namespaces/released/workitems/day-overdue","type":"dev.workitem.overdue.v1","subject":"day-overdue","time":"2027-01-09T17:32:57Z","datacontenttype":"application/json","data":{"namespace":"released","name":"day-overdue","uid":"1b47ae48-510d-4f4b-a801-ca02d07b9df0","title":"Do
        day-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T16:32:58Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Due
        today (9 January): Do day-overdue","shortID":"aad9a8453c246744c2a737d8","dueDay":"2027-01-09","timeZone":"Etc/GMT+5"}}'
      format: Webhook
    payloadDigest: sha256:0618de4d5622e11773098d29cc0faf4f7cfd65b4018c13df048262dd6933ddc8
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:57Z"
    workItemRef:
      name: day-overdue
      uid: 1b47ae48-510d-4f4b-a801-ca02d07b9df0
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:57Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:57Z"
    firstAttemptTime: "2027-01-09T17:32:57Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:57Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:57Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:57Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:57Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:57Z"
    sentTime: "2027-01-09T17:32:57Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1d908c39-f76f-4d01-967a-0ce73450724b
    name: digest-pending-20270109t1734-overdue-1-38a286a6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-pending-20270109t1734
      uid: 1d908c39-f76f-4d01-967a-0ce73450724b
    uid: ddb87b0e-1b46-4968-8057-42a304d97757
  spec:
    idempotencyKey: work-item:1d908c39-f76f-4d01-967a-0ce73450724b:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1d908c39-f76f-4d01-967a-0ce73450724b:status:Overdue:1:suspended","source":"/namespaces/released/workitems/digest-pending-20270109t1734","type":"dev.workitem.overdue.v1","subject":"digest-pending-20270109t1734","time":"2027-01-09T17:34:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-pending-20270109t1734","uid":"1d908c39-f76f-4d01-967a-0ce73450724b","title":"Review
        digest-pending: 45 overdue, 15 due within 7 days, 3 snoozed","description":"Overdue
        (45)\n• Renew cm-overdue (High, due Sat 9 Jan 16:32, ada)\n• Renew cm-acknowledged
        (High, due Sat 9 Jan 16:32, ada, acknowledged)\n• Renew cm-reassigned (High,
        due Sat 9 Jan 16:32, bob)\n• Renew cm-deleted (High, due Sat 9 Jan 16:32,
        ada)\n• Imported overdue (due 31 Jan 2020, bob)\n• Renew cm-adopted (due Wed
        6 Jan 00:00, ada)\n• Renew cm-retained (due Wed 6 Jan 00:00, ada)\n• Board
        overdue (due Wed 6 Jan, ada@example.com)\n• Do renewed-overridden-overdue
        (renewed-overridden-overdue, due Wed 6 Jan 18:32)\n• Do repeated (repeated,
        due Fri 8 Jan 17:32)\n• Renew cm-earlier-template-overdue (due Sat 9 Jan 16:32,
        ada)\n• Do restored-incident (restored-incident, due Sat 9 Jan 17:31)\n• Do
        restored-last (restored-last, due Sat 9 Jan 17:31)\n• Do restored-acknowledged
        (restored-acknowledged, due Sat 9 Jan 17:31, acknowledged)\n• Do restored-held
        (restored-held, due Sat 9 Jan 17:31)\n• Do restored-pending (restored-pending,
        due Sat 9 Jan 17:31)\n• Do escalated (escalated, due Sat 9 Jan 17:31)\n• Do
        overdue (overdue, due Sat 9 Jan 17:31)\n• Do unheard (unheard, due Sat 9 Jan
        17:31)\n• Do plugin-acknowledged (plugin-acknowledged, due Sat 9 Jan 17:31,
        acknowledged)\n• Do plugin-ack-expired (plugin-ack-expired, due Sat 9 Jan
        17:31)\n• Review missed (due Sat 9 Jan 17:32)\n• Do undone (undone, due Sat
        9 Jan 17:32)\n• tracked-open (tracked-open, due Sat 9 Jan 17:32)\n• tracked-acknowledged
        (tracked-acknowledged, due Sat 9 Jan 17:32, acknowledged)\n• tracked-held
        (tracked-held, due Sat 9 Jan 17:32)\n• tracked-pending (tracked-pending, due
        Sat 9 Jan 17:32)\n• Do channels-sent (channels-sent, due Sat 9 Jan 17:32)\n•
        Do incident-acknowledged (incident-acknowledged, due Sat 9 Jan 17:32, acknowledged)\n•
        Do mail-rerouted (mail-rerouted, due Sat 9 Jan 17:32, carol)\n• Do mail-rerouting
        (mail-rerouting, due Sat 9 Jan 17:32, carol)\n• Do channels-pending (channels-pending,
        due Sat 9 Jan 17:32)\n• Do grouping-0 (grouping-0, due Sat 9 Jan 17:32)\n•
        Do grouping-1 (grouping-1, due Sat 9 Jan 17:32)\n• Do grouping-2 (grouping-2,
        due Sat 9 Jan 17:32)\n• Do mail-deferred (mail-deferred, due Sat 9 Jan 17:32,
        dave)\n• Do snoozed-twice (snoozed-twice, due Sat 9 Jan 17:32)\n• Do grouping-3
        (grouping-3, due Sat 9 Jan 17:32)\n• Do grouping-4 (grouping-4, due Sat 9
        Jan 17:32)\n• Do grouping-5 (grouping-5, due Sat 9 Jan 17:32)\n• Do grouping-6
        (grouping-6, due Sat 9 Jan 17:32)\n• Do grouping-7 (grouping-7, due Sat 9
        Jan 17:32)\n• Do grouping-8 (grouping-8, due Sat 9 Jan 17:32)\n• Do grouping-9
        (grouping-9, due Sat 9 Jan 17:32)\n• Do rescheduled-overdue (rescheduled-overdue,
        due Sat 9 Jan 17:32)\n\nDue today (2)\n• Do date-today (date-today, due Sat
        9 Jan)\n• Do day-overdue (day-overdue, due Sat 9 Jan)\n\nDue within 7 days
        (13)\n• Renew cm-reminded (High, due Tue 12 Jan 00:00, ada)\n• Do open (open,
        due Sat 9 Jan 18:32)\n• Do snoozed (snoozed, due Sat 9 Jan 18:32)\n• Do reopened
        (reopened, due Sat 9 Jan 18:32)\n• Do reminded (reminded, due Mon 11 Jan 17:32)\n•
        Do plugin-reopened (plugin-reopened, due Mon 11 Jan 17:32, bob)\n• Review
        started (open, due Tue 12 Jan 08:00, ada)\n• Review interval (due Tue 12 Jan
        09:00, scheduled)\n• Review run-early (due Tue 12 Jan 09:00)\n• Review waiting
        (due Tue 12 Jan 09:00, scheduled)\n• Do rescheduled-reminded (rescheduled-reminded,
        due Tue 12 Jan 17:32)\n• Audit (due Thu 14 Jan 09:00)\n• Do lapsed-snooze
        (lapsed-snooze, due Sat 16 Jan 17:33)\n\nSnoozed (3)\n• Renew cm-snoozed (High,
        due Sat 9 Jan 16:32, ada, snoozed until Sun 10 Jan 17:32)\n• Do plugin-snoozed
        (plugin-snoozed, due Sat 9 Jan 17:31, snoozed until Sun 10 Jan 17:32)\n• commented-snoozed
        (commented-snoozed, due Sat 9 Jan 17:32, snoozed until Sun 10 Jan 17:33)\n\nSome
        work of 1 schedule is missing (schedule released/invalid: schedule has the
        invalid value \"25\" for the hour: use 0 to 23; * matches any value, 1,4 is
        a list, 1-5 is a range and */2 is a step).\n\nAs of Sat 9 Jan 2027 17:34 (UTC).","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:34:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        digest-pending: 45 overdue, 15 due within 7 days, 3 snoozed","digest":true,"shortID":"38a286a605e24c389d91ca7b"}}'
      format: Webhook
    payloadDigest: sha256:b5ebdcba94138d4ee36f19cb29d8ec4bfa46f2ac913346cafbd9f10f8cf50d5d
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-09T17:34:00Z"
    workItemRef:
      name: digest-pending-20270109t1734
      uid: 1d908c39-f76f-4d01-967a-0ce73450724b
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:00Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:00Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 837101e7-4f4e-48e6-a4e7-c0de008a2e3e
    name: digest-sent-20270109t1734-overdue-1-e5c1c452
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: digest-sent-20270109t1734
      uid: 837101e7-4f4e-48e6-a4e7-c0de008a2e3e
    uid: 01de804f-a919-430b-ac92-f726c0123dae
  spec:
    idempotencyKey: work-item:837101e7-4f4e-48e6-a4e7-c0de008a2e3e:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:837101e7-4f4e-48e6-a4e7-c0de008a2e3e:status:Overdue:1:plain","source":"/namespaces/released/workitems/digest-sent-20270109t1734","type":"dev.workitem.overdue.v1","subject":"digest-sent-20270109t1734","time":"2027-01-09T17:34:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"digest-sent-20270109t1734","uid":"837101e7-4f4e-48e6-a4e7-c0de008a2e3e","title":"Review
        digest-sent: 45 overdue, 15 due within 7 days, 3 snoozed","description":"Overdue
        (45)\n• Renew cm-overdue (High, due Sat 9 Jan 16:32, ada)\n• Renew cm-acknowledged
        (High, due Sat 9 Jan 16:32, ada, acknowledged)\n• Renew cm-reassigned (High,
        due Sat 9 Jan 16:32, bob)\n• Renew cm-deleted (High, due Sat 9 Jan 16:32,
        ada)\n• Imported overdue (due 31 Jan 2020, bob)\n• Renew cm-adopted (due Wed
        6 Jan 00:00, ada)\n• Renew cm-retained (due Wed 6 Jan 00:00, ada)\n• Board
        overdue (due Wed 6 Jan, ada@example.com)\n• Do renewed-overridden-overdue
        (renewed-overridden-overdue, due Wed 6 Jan 18:32)\n• Do repeated (repeated,
        due Fri 8 Jan 17:32)\n• Renew cm-earlier-template-overdue (due Sat 9 Jan 16:32,
        ada)\n• Do restored-incident (restored-incident, due Sat 9 Jan 17:31)\n• Do
        restored-last (restored-last, due Sat 9 Jan 17:31)\n• Do restored-acknowledged
        (restored-acknowledged, due Sat 9 Jan 17:31, acknowledged)\n• Do restored-held
        (restored-held, due Sat 9 Jan 17:31)\n• Do restored-pending (restored-pending,
        due Sat 9 Jan 17:31)\n• Do escalated (escalated, due Sat 9 Jan 17:31)\n• Do
        overdue (overdue, due Sat 9 Jan 17:31)\n• Do unheard (unheard, due Sat 9 Jan
        17:31)\n• Do plugin-acknowledged (plugin-acknowledged, due Sat 9 Jan 17:31,
        acknowledged)\n• Do plugin-ack-expired (plugin-ack-expired, due Sat 9 Jan
        17:31)\n• Review missed (due Sat 9 Jan 17:32)\n• Do undone (undone, due Sat
        9 Jan 17:32)\n• tracked-open (tracked-open, due Sat 9 Jan 17:32)\n• tracked-acknowledged
        (tracked-acknowledged, due Sat 9 Jan 17:32, acknowledged)\n• tracked-held
        (tracked-held, due Sat 9 Jan 17:32)\n• tracked-pending (tracked-pending, due
        Sat 9 Jan 17:32)\n• Do channels-sent (channels-sent, due Sat 9 Jan 17:32)\n•
        Do incident-acknowledged (incident-acknowledged, due Sat 9 Jan 17:32, acknowledged)\n•
        Do mail-rerouted (mail-rerouted, due Sat 9 Jan 17:32, carol)\n• Do mail-rerouting
        (mail-rerouting, due Sat 9 Jan 17:32, carol)\n• Do channels-pending (channels-pending,
        due Sat 9 Jan 17:32)\n• Do grouping-0 (grouping-0, due Sat 9 Jan 17:32)\n•
        Do grouping-1 (grouping-1, due Sat 9 Jan 17:32)\n• Do grouping-2 (grouping-2,
        due Sat 9 Jan 17:32)\n• Do mail-deferred (mail-deferred, due Sat 9 Jan 17:32,
        dave)\n• Do snoozed-twice (snoozed-twice, due Sat 9 Jan 17:32)\n• Do grouping-3
        (grouping-3, due Sat 9 Jan 17:32)\n• Do grouping-4 (grouping-4, due Sat 9
        Jan 17:32)\n• Do grouping-5 (grouping-5, due Sat 9 Jan 17:32)\n• Do grouping-6
        (grouping-6, due Sat 9 Jan 17:32)\n• Do grouping-7 (grouping-7, due Sat 9
        Jan 17:32)\n• Do grouping-8 (grouping-8, due Sat 9 Jan 17:32)\n• Do grouping-9
        (grouping-9, due Sat 9 Jan 17:32)\n• Do rescheduled-overdue (rescheduled-overdue,
        due Sat 9 Jan 17:32)\n\nDue today (2)\n• Do date-today (date-today, due Sat
        9 Jan)\n• Do day-overdue (day-overdue, due Sat 9 Jan)\n\nDue within 7 days
        (13)\n• Renew cm-reminded (High, due Tue 12 Jan 00:00, ada)\n• Do open (open,
        due Sat 9 Jan 18:32)\n• Do snoozed (snoozed, due Sat 9 Jan 18:32)\n• Do reopened
        (reopened, due Sat 9 Jan 18:32)\n• Do reminded (reminded, due Mon 11 Jan 17:32)\n•
        Do plugin-reopened (plugin-reopened, due Mon 11 Jan 17:32, bob)\n• Review
        started (open, due Tue 12 Jan 08:00, ada)\n• Review interval (due Tue 12 Jan
        09:00, scheduled)\n• Review run-early (due Tue 12 Jan 09:00)\n• Review waiting
        (due Tue 12 Jan 09:00, scheduled)\n• Do rescheduled-reminded (rescheduled-reminded,
        due Tue 12 Jan 17:32)\n• Audit (due Thu 14 Jan 09:00)\n• Do lapsed-snooze
        (lapsed-snooze, due Sat 16 Jan 17:33)\n\nSnoozed (3)\n• Renew cm-snoozed (High,
        due Sat 9 Jan 16:32, ada, snoozed until Sun 10 Jan 17:32)\n• Do plugin-snoozed
        (plugin-snoozed, due Sat 9 Jan 17:31, snoozed until Sun 10 Jan 17:32)\n• commented-snoozed
        (commented-snoozed, due Sat 9 Jan 17:32, snoozed until Sun 10 Jan 17:33)\n\nSome
        work of 1 schedule is missing (schedule released/invalid: schedule has the
        invalid value \"25\" for the hour: use 0 to 23; * matches any value, 1,4 is
        a list, 1-5 is a range and */2 is a step).\n\nAs of Sat 9 Jan 2027 17:34 (UTC).","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:34:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Review
        digest-sent: 45 overdue, 15 due within 7 days, 3 snoozed","digest":true,"shortID":"e5c1c452000227eb62f3fc9e"}}'
      format: Webhook
    payloadDigest: sha256:c6b2c6c4ea7a459d4585707a650361641bec4f89935551c25db0e76bc8652015
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:34:00Z"
    workItemRef:
      name: digest-sent-20270109t1734
      uid: 837101e7-4f4e-48e6-a4e7-c0de008a2e3e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:34:01Z"
    firstAttemptTime: "2027-01-09T17:34:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:34:01Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:34:01Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:34:01Z"
    sentTime: "2027-01-09T17:34:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
    name: escalated-escalated-1-1-d7cd25f6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
    uid: cb6124cc-a31a-4dbe-8aa5-4b85a58109fd
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.escalated.v1","subject":"escalated","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"cb03c706-64cb-4701-bcf2-8d4e14b0d854","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, overdue: Do escalated","shortID":"d7cd25f6f81be561c4e27eb4"}}'
      format: Webhook
    payloadDigest: sha256:33843616e6c074b7ef6e9d6822380d9bdb2457087953e3ba5c8172742a88d781
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: escalated
      uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
    name: escalated-overdue-1-7d6291e0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
    uid: 2db52465-947c-418a-8e33-6b7c32fd9b50
  spec:
    idempotencyKey: work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Overdue:1:plain","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"cb03c706-64cb-4701-bcf2-8d4e14b0d854","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"7d6291e0fd5d0fcbe7f271b4"}}'
      format: Webhook
    payloadDigest: sha256:7776890633aacf69390fcab3985563a175d52a49775e2ea7d35bb5462059a0ff
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: escalated
      uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:15Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:15Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
    name: escalated-overdue-1-a2bd604f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: escalated
      uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
    uid: 358b0a27-3587-4b91-a0d1-1e88ed7009d6
  spec:
    idempotencyKey: work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:cb03c706-64cb-4701-bcf2-8d4e14b0d854:status:Overdue:1:accepting","source":"/namespaces/released/workitems/escalated","type":"dev.workitem.overdue.v1","subject":"escalated","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"escalated","uid":"cb03c706-64cb-4701-bcf2-8d4e14b0d854","title":"Do
        escalated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do escalated","shortID":"a2bd604f33fedf2275627a86"}}'
      format: Webhook
    payloadDigest: sha256:0aa6010dca07016ccf6e14142355551da054e1a8a6e1d98f858410ab901b3919
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: escalated
      uid: cb03c706-64cb-4701-bcf2-8d4e14b0d854
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:15Z"
    firstAttemptTime: "2027-01-09T17:32:15Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:15Z"
    sentTime: "2027-01-09T17:32:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1dbc2000-a72d-4e48-bc69-45552ba0caf5
    name: former-20270114t0900-reminder-604800-1799917200-1-8628504a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: former-20270114t0900
      uid: 1dbc2000-a72d-4e48-bc69-45552ba0caf5
    uid: 221a298d-e226-45d6-a96d-ba171cfe3b6f
  spec:
    idempotencyKey: work-item:1dbc2000-a72d-4e48-bc69-45552ba0caf5:status:Reminder-604800-1799917200:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:1dbc2000-a72d-4e48-bc69-45552ba0caf5:status:Reminder-604800-1799917200:1:plain","source":"/namespaces/released/workitems/former-20270114t0900","type":"dev.workitem.reminder.v1","subject":"former-20270114t0900","time":"2027-01-09T17:33:25Z","datacontenttype":"application/json","data":{"namespace":"released","name":"former-20270114t0900","uid":"1dbc2000-a72d-4e48-bc69-45552ba0caf5","title":"Audit","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-14T09:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        14 January 2027, 09:00 UTC: Audit","shortID":"8628504a4b6650ea96f3756f"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:d4e8b7cf0929ff974035e4a14e3226603728877bbd186ddcda5ceb6d37897aff
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-09T17:33:25Z"
    workItemRef:
      name: former-20270114t0900
      uid: 1dbc2000-a72d-4e48-bc69-45552ba0caf5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:25Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:25Z"
    firstAttemptTime: "2027-01-09T17:33:25Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:25Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:25Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:25Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:25Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:25Z"
    sentTime: "2027-01-09T17:33:25Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 0f9123be-a974-4c5f-ab74-ce389758a04c
    name: grouping-0-overdue-1-4161de46
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-0
      uid: 0f9123be-a974-4c5f-ab74-ce389758a04c
    uid: 5449dd6f-6b7f-4adb-8da6-65f5159057a9
  spec:
    idempotencyKey: work-item:0f9123be-a974-4c5f-ab74-ce389758a04c:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-0","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-0","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515939,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-0"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-0 -n released --due 2027-01-09T17:32:19Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-0 -n released --due 2027-01-09T17:32:19Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-0 -n released --due 2027-01-09T17:32:19Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-0'
      format: Slack
    payloadDigest: sha256:0c08d20aae2b04a0d2422588ff3110905a0a22506ea9fbe26cd48dfcda91f2ec
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: grouping-0
      uid: 0f9123be-a974-4c5f-ab74-ce389758a04c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:20Z"
    firstAttemptTime: "2027-01-09T17:33:20Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:20Z"
    sentTime: "2027-01-09T17:33:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 52adae8a-b2dd-4261-bca5-5156c8fc735f
    name: grouping-1-overdue-1-0a02c46a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-1
      uid: 52adae8a-b2dd-4261-bca5-5156c8fc735f
    uid: 6e2d79f0-21bb-455d-8f9a-6210dea9673c
  spec:
    idempotencyKey: work-item:52adae8a-b2dd-4261-bca5-5156c8fc735f:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-1","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-1","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515939,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-1"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-1 -n released --due 2027-01-09T17:32:19Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-1 -n released --due 2027-01-09T17:32:19Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-1 -n released --due 2027-01-09T17:32:19Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-1'
      format: Slack
    payloadDigest: sha256:8ba52e7af98528fa24d42093d5227d53854da000a78bd6a5ec272bba92f34d96
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: grouping-1
      uid: 52adae8a-b2dd-4261-bca5-5156c8fc735f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:20Z"
    firstAttemptTime: "2027-01-09T17:33:20Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:20Z"
    sentTime: "2027-01-09T17:33:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a079a90-e451-4392-8d2a-75984e44216f
    name: grouping-2-overdue-1-a1c20093
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-2
      uid: 3a079a90-e451-4392-8d2a-75984e44216f
    uid: 32c99cac-4361-46c5-b7cc-dfe110624fec
  spec:
    idempotencyKey: work-item:3a079a90-e451-4392-8d2a-75984e44216f:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-2","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-2","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515939,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-2"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-2 -n released --due 2027-01-09T17:32:19Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-2 -n released --due 2027-01-09T17:32:19Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-2 -n released --due 2027-01-09T17:32:19Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-2'
      format: Slack
    payloadDigest: sha256:a437faab80dd08f869ee7382706a3715522038ae7d1a4e9f608975558dfc511d
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: grouping-2
      uid: 3a079a90-e451-4392-8d2a-75984e44216f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:20Z"
    firstAttemptTime: "2027-01-09T17:33:20Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:20Z"
    sentTime: "2027-01-09T17:33:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b2be3571-4853-4dad-9e85-3e35a1a60dbe
    name: grouping-3-overdue-1-718d62c4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-3
      uid: b2be3571-4853-4dad-9e85-3e35a1a60dbe
    uid: 3f2efedc-4cf0-4e4d-8168-e07f5cd7c8f1
  spec:
    idempotencyKey: work-item:b2be3571-4853-4dad-9e85-3e35a1a60dbe:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-3","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-3","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515940,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-3"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-3 -n released --due 2027-01-09T17:32:20Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-3 -n released --due 2027-01-09T17:32:20Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-3 -n released --due 2027-01-09T17:32:20Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-3'
      format: Slack
    payloadDigest: sha256:cd740af230e52d2e052404d71fed2ed8b77aad46081f58b8c56319ad64c22bab
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:19Z"
    workItemRef:
      name: grouping-3
      uid: b2be3571-4853-4dad-9e85-3e35a1a60dbe
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:20Z"
    firstAttemptTime: "2027-01-09T17:33:20Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:20Z"
    sentTime: "2027-01-09T17:33:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 04a62318-1c66-4da7-8f25-cf4510796b8c
    name: grouping-4-overdue-1-6623785c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-4
      uid: 04a62318-1c66-4da7-8f25-cf4510796b8c
    uid: 32a85c03-5a82-433b-a79c-484bbcc15358
  spec:
    idempotencyKey: work-item:04a62318-1c66-4da7-8f25-cf4510796b8c:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-4","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-4","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515940,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-4"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-4 -n released --due 2027-01-09T17:32:20Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-4 -n released --due 2027-01-09T17:32:20Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-4 -n released --due 2027-01-09T17:32:20Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-4'
      format: Slack
    payloadDigest: sha256:d6cebb9480f5cf027ce20a0b10ca7d73fba21ea8bb16458e7a71ee398217ec8b
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:19Z"
    workItemRef:
      name: grouping-4
      uid: 04a62318-1c66-4da7-8f25-cf4510796b8c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:20Z"
      message: the receiver accepted the grouped message
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:20Z"
    firstAttemptTime: "2027-01-09T17:33:20Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:20Z"
      group: cd6c8b51c9bf7a837441d182
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver accepted the grouped message
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:20Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:20Z"
    sentTime: "2027-01-09T17:33:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9774639e-d00f-4599-bca5-2ba286679ba5
    name: grouping-5-overdue-1-e8ee9997
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-5
      uid: 9774639e-d00f-4599-bca5-2ba286679ba5
    uid: eb31f7d2-13b2-486e-822c-7abb14ec8200
  spec:
    idempotencyKey: work-item:9774639e-d00f-4599-bca5-2ba286679ba5:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-5","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-5","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515942,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-5"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-5 -n released --due 2027-01-09T17:32:22Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-5 -n released --due 2027-01-09T17:32:22Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-5 -n released --due 2027-01-09T17:32:22Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-5'
      format: Slack
    payloadDigest: sha256:a370fe9a66cc3ad697738b222339f3358c38599ffa2ec158bb8376c2e290c299
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: grouping-5
      uid: 9774639e-d00f-4599-bca5-2ba286679ba5
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f6d2b054-83e6-4172-ab4a-b017499a43db
    name: grouping-6-overdue-1-6e33d342
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-6
      uid: f6d2b054-83e6-4172-ab4a-b017499a43db
    uid: 8e372bc3-8afb-4dbe-8c86-c18ed52e6ef7
  spec:
    idempotencyKey: work-item:f6d2b054-83e6-4172-ab4a-b017499a43db:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-6","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-6","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515942,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-6"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-6 -n released --due 2027-01-09T17:32:22Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-6 -n released --due 2027-01-09T17:32:22Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-6 -n released --due 2027-01-09T17:32:22Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-6'
      format: Slack
    payloadDigest: sha256:c9fcc79df2066b606de37786b6177f13068b55a483cd9d69d4cd6125078fa31f
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: grouping-6
      uid: f6d2b054-83e6-4172-ab4a-b017499a43db
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7b889ad4-270e-450c-b994-cc4608ea1577
    name: grouping-7-overdue-1-6d770ab2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-7
      uid: 7b889ad4-270e-450c-b994-cc4608ea1577
    uid: 3db72a66-239f-438e-877a-5a37536314b8
  spec:
    idempotencyKey: work-item:7b889ad4-270e-450c-b994-cc4608ea1577:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-7","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-7","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515942,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-7"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-7 -n released --due 2027-01-09T17:32:22Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-7 -n released --due 2027-01-09T17:32:22Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-7 -n released --due 2027-01-09T17:32:22Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-7'
      format: Slack
    payloadDigest: sha256:7f9f58f4f3f7f93bfd6e85ac757c15955bc2d88a6ceb767f91ab4b033e5c2fe4
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: grouping-7
      uid: 7b889ad4-270e-450c-b994-cc4608ea1577
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3cc937e4-b347-4551-b741-84f965a70a27
    name: grouping-8-overdue-1-e83cea28
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-8
      uid: 3cc937e4-b347-4551-b741-84f965a70a27
    uid: 1f61d286-fe00-4c69-9e36-e687e5b22d69
  spec:
    idempotencyKey: work-item:3cc937e4-b347-4551-b741-84f965a70a27:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-8","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-8","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515942,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-8"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-8 -n released --due 2027-01-09T17:32:22Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-8 -n released --due 2027-01-09T17:32:22Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-8 -n released --due 2027-01-09T17:32:22Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-8'
      format: Slack
    payloadDigest: sha256:a392f574d8cb1c259e3faaccbbd16d61fe055488d7d83e301ab3a21ac9c451b8
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: grouping-8
      uid: 3cc937e4-b347-4551-b741-84f965a70a27
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 774c440f-c761-46d7-a55a-fef579312dbb
    name: grouping-9-overdue-1-55fd855e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-9
      uid: 774c440f-c761-46d7-a55a-fef579312dbb
    uid: 13dd7071-f200-4709-968b-e2ff6285f668
  spec:
    idempotencyKey: work-item:774c440f-c761-46d7-a55a-fef579312dbb:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-9","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-9","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515942,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-9"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack grouping-9 -n released --due 2027-01-09T17:32:22Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-9 -n released --due 2027-01-09T17:32:22Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-9 -n released --due 2027-01-09T17:32:22Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do grouping-9'
      format: Slack
    payloadDigest: sha256:b5d72cb3b868d0b4765eefa915f278ba615e3d7c858151e7b2758de9ca2c83d7
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: grouping-9
      uid: 774c440f-c761-46d7-a55a-fef579312dbb
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: af970807-0830-4e87-9709-4cca4f6bfad4
    name: halfway-reminder-2592000-1800379980-1-d4ffc1e1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: halfway
      uid: af970807-0830-4e87-9709-4cca4f6bfad4
    uid: 5a6880d4-cd3f-4722-84d8-32c0990bda57
  spec:
    idempotencyKey: work-item:af970807-0830-4e87-9709-4cca4f6bfad4:status:Reminder-2592000-1800379980:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:af970807-0830-4e87-9709-4cca4f6bfad4:status:Reminder-2592000-1800379980:1:plain","source":"/namespaces/released/workitems/halfway","type":"dev.workitem.reminder.v1","subject":"halfway","time":"2027-01-09T17:32:59Z","datacontenttype":"application/json","data":{"namespace":"released","name":"halfway","uid":"af970807-0830-4e87-9709-4cca4f6bfad4","title":"Do
        halfway","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-19T17:33:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        19 January 2027, 17:33 UTC: Do halfway","shortID":"d4ffc1e1714e7a4249a785cf"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:34b5ed386c1e23da54906f8031b4df62c2fcf55fd325d59ff1c30566bb042c57
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-09T17:32:59Z"
    workItemRef:
      name: halfway
      uid: af970807-0830-4e87-9709-4cca4f6bfad4
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:59Z"
    firstAttemptTime: "2027-01-09T17:32:59Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:59Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:59Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:59Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:59Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:59Z"
    sentTime: "2027-01-09T17:32:59Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d601e1cd-b31c-4197-a7ca-b77fb8ee6e14
    name: holding-completion-overdue-1-e2a07a48
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: holding-completion
      uid: d601e1cd-b31c-4197-a7ca-b77fb8ee6e14
    uid: 91323aa2-49d9-4c74-80f9-e6d1ee422a78
  spec:
    idempotencyKey: work-item:d601e1cd-b31c-4197-a7ca-b77fb8ee6e14:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d601e1cd-b31c-4197-a7ca-b77fb8ee6e14:status:Overdue:1:plain","source":"/namespaces/released/workitems/holding-completion","type":"dev.workitem.overdue.v1","subject":"holding-completion","time":"2027-01-09T17:32:59Z","datacontenttype":"application/json","data":{"namespace":"released","name":"holding-completion","uid":"d601e1cd-b31c-4197-a7ca-b77fb8ee6e14","title":"Do
        holding-completion","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:33:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do holding-completion","shortID":"e2a07a4832443a2567df82ad"}}'
      format: Webhook
    payloadDigest: sha256:ca76e0fb0dd5b58c98dcc17631db975969f7590469a53b6b3a85bfac69568808
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:59Z"
    workItemRef:
      name: holding-completion
      uid: d601e1cd-b31c-4197-a7ca-b77fb8ee6e14
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:00Z"
    firstAttemptTime: "2027-01-09T17:33:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:00Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:00Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:00Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:00Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:00Z"
    sentTime: "2027-01-09T17:33:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5
    name: imported-completed-overdue-1-73ad909f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-completed
      uid: 4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5
    uid: 87f77496-024f-438f-9d74-b2243c558136
  spec:
    idempotencyKey: work-item:4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-completed","type":"dev.workitem.overdue.v1","subject":"imported-completed","time":"2027-01-09T17:32:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-completed","uid":"4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5","title":"Imported
        completed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-08-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2338
        days overdue: Imported completed","shortID":"73ad909f4006a26afb1ee029","dueDay":"2020-08-15","timeZone":"Europe/Berlin"}}'
      format: Webhook
    payloadDigest: sha256:a53ee4178ff82d2f50b1d78dd180d05533d31c9ccdce6bf9aa7008123fea960f
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:51Z"
    workItemRef:
      name: imported-completed
      uid: 4c6506bb-7fc2-4e6e-81d0-233a9ad01cd5
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:51Z"
    firstAttemptTime: "2027-01-09T17:32:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:51Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:51Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:51Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:51Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:51Z"
    sentTime: "2027-01-09T17:32:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 769594da-de38-42ef-b161-c7e0824bf491
    name: imported-overdue-overdue-1-1929f9da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-overdue
      uid: 769594da-de38-42ef-b161-c7e0824bf491
    uid: 230be46c-1758-4a37-9182-d016a8209137
  spec:
    idempotencyKey: work-item:769594da-de38-42ef-b161-c7e0824bf491:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:769594da-de38-42ef-b161-c7e0824bf491:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-overdue","type":"dev.workitem.overdue.v1","subject":"imported-overdue","time":"2027-01-09T17:32:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-overdue","uid":"769594da-de38-42ef-b161-c7e0824bf491","title":"Imported
        overdue","description":"","assignee":"bob","priority":"Normal","dueTime":"2020-01-31T08:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2535
        days overdue: Imported overdue","shortID":"1929f9da4db64d01fca2b15e","dueDay":"2020-01-31","timeZone":"Europe/Berlin"}}'
      format: Webhook
    payloadDigest: sha256:00e1c692894d582e64a2fc5f73f59ef3ead64e53974e31bd775fa29b7cbd0aa5
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:51Z"
    workItemRef:
      name: imported-overdue
      uid: 769594da-de38-42ef-b161-c7e0824bf491
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:51Z"
    firstAttemptTime: "2027-01-09T17:32:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:51Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:51Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:51Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:51Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:51Z"
    sentTime: "2027-01-09T17:32:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:51Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 956388ca-f5a9-4dad-a34b-b56128b7bcae
    name: imported-renewed-overdue-1-b72c2e09
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: imported-renewed
      uid: 956388ca-f5a9-4dad-a34b-b56128b7bcae
    uid: a018c30c-5090-4dfb-9ded-1171920ca5f8
  spec:
    idempotencyKey: work-item:956388ca-f5a9-4dad-a34b-b56128b7bcae:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:956388ca-f5a9-4dad-a34b-b56128b7bcae:status:Overdue:1:plain","source":"/namespaces/released/workitems/imported-renewed","type":"dev.workitem.overdue.v1","subject":"imported-renewed","time":"2027-01-09T17:32:51Z","datacontenttype":"application/json","data":{"namespace":"released","name":"imported-renewed","uid":"956388ca-f5a9-4dad-a34b-b56128b7bcae","title":"Imported
        renewed","description":"","assignee":"ada","priority":"Normal","dueTime":"2020-09-15T07:00:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2307
        days overdue: Imported renewed","shortID":"b72c2e09c2a4ec6368df9458","dueDay":"2020-09-15","timeZone":"Europe/Berlin"}}'
      format: Webhook
    payloadDigest: sha256:d8dfc833dc8ebb16dda8bf325beda2cf17d0f23b610551195eb18d817682fbe3
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:51Z"
    workItemRef:
      name: imported-renewed
      uid: 956388ca-f5a9-4dad-a34b-b56128b7bcae
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:51Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:51Z"
    firstAttemptTime: "2027-01-09T17:32:51Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:51Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:51Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:51Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:51Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:51Z"
    sentTime: "2027-01-09T17:32:51Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: de7e6380-b208-430b-9c96-e34956f42949
    name: incident-acknowledged-acknowledged-1-1-5a97e09d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: de7e6380-b208-430b-9c96-e34956f42949
    uid: 93ba1403-6336-447b-8f0f-f3e942ec9f47
  spec:
    idempotencyKey: work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Acknowledged-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"acknowledge","dedup_key":"work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:215b5fca8218cc42b33c79ac03e70873846c12e3e67a328d7fe2bedbb14b034c
    providerName: pager
    transition: Acknowledged
    transitionTime: "2027-01-09T17:33:14Z"
    workItemRef:
      name: incident-acknowledged
      uid: de7e6380-b208-430b-9c96-e34956f42949
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:15Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:15Z"
    firstAttemptTime: "2027-01-09T17:33:14Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:33:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:14Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:14Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-09T17:33:14Z"
    sentTime: "2027-01-09T17:33:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-acknowledged-cleared-deletion-af98468361d2-1-95f4903f
    namespace: released
    uid: 0a6d59f0-bae7-4e5c-9567-fdb7b86704db
  spec:
    idempotencyKey: work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Cleared-deletion-af98468361d2:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:6711b9a551bcb28510e68d462e0620ca8db57ab0ffd02c86967a102c6673f851
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-acknowledged
      uid: de7e6380-b208-430b-9c96-e34956f42949
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: 'dormant: resolves the incident work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Overdue:1:pager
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
    creationTimestamp: "2027-01-09T17:33:14Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: de7e6380-b208-430b-9c96-e34956f42949
    name: incident-acknowledged-overdue-1-af984683
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-acknowledged
      uid: de7e6380-b208-430b-9c96-e34956f42949
    uid: 89a5460b-d5b1-4097-9815-a1f6b99be4ee
  spec:
    idempotencyKey: work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:de7e6380-b208-430b-9c96-e34956f42949:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-acknowledged","source":"released/incident-acknowledged","severity":"warning","timestamp":"2027-01-09T17:33:14Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-acknowledged -n released --due 2027-01-09T17:32:15Z
        --for 24h","Due":"Saturday, 9 January 2027, 17:32 UTC","Mark as done":"kubectl
        workitem complete incident-acknowledged -n released --due 2027-01-09T17:32:15Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-acknowledged -n released --due 2027-01-09T17:32:15Z
        --for 2h","Work item":"released/incident-acknowledged"}},"client":"WorkItem
        operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:e06711231f2f4aa4815d15b37660531cff599e8bd6cd202085a8c860e31e5d39
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-09T17:33:14Z"
    workItemRef:
      name: incident-acknowledged
      uid: de7e6380-b208-430b-9c96-e34956f42949
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:14Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:14Z"
    firstAttemptTime: "2027-01-09T17:33:14Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:33:14Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:14Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:14Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:14Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-09T17:33:14Z"
    sentTime: "2027-01-09T17:33:14Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:13Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: incident-deleted-cleared-deletion-a75b46fc9ae7-1-f0a295c4
    namespace: released
    uid: 4b9141e6-5ee2-46e4-8eff-12aa3e9d7828
  spec:
    idempotencyKey: work-item:6cda669e-410e-4020-8d12-10048da85d5b:status:Cleared-deletion-a75b46fc9ae7:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:6cda669e-410e-4020-8d12-10048da85d5b:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:5094c0b7ed890525fb9c0ee90fbec6dee1bc8a9175d4158ee2aa22389590dc3d
    providerName: pager
    transition: Cleared
    workItemRef:
      name: incident-deleted
      uid: 6cda669e-410e-4020-8d12-10048da85d5b
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider pager is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:18Z"
    guarantee: EffectivelyOnce
    nextAttemptTime: "2027-01-09T17:34:29Z"
    observedGeneration: 1
    phase: Pending
    receipt: 0dd9bc7568e2c142
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6f708a2e-f54e-496c-9acb-27c80a375098
    name: incident-resolved-cleared-1-1-9df6128b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 6f708a2e-f54e-496c-9acb-27c80a375098
    uid: 79e398b6-0337-4c95-943f-a94aba1c296c
  spec:
    idempotencyKey: work-item:6f708a2e-f54e-496c-9acb-27c80a375098:status:Cleared-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:6f708a2e-f54e-496c-9acb-27c80a375098:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:089dca875ac34d02462bad2a82fe7f57366db8ea2e7c5ebd39097df28c740d3b
    providerName: pager
    transition: Cleared
    transitionTime: "2027-01-09T17:33:15Z"
    workItemRef:
      name: incident-resolved
      uid: 6f708a2e-f54e-496c-9acb-27c80a375098
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:16Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:16Z"
    firstAttemptTime: "2027-01-09T17:33:15Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:33:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:15Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-09T17:33:15Z"
    sentTime: "2027-01-09T17:33:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6f708a2e-f54e-496c-9acb-27c80a375098
    name: incident-resolved-overdue-1-aa89dfc2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: incident-resolved
      uid: 6f708a2e-f54e-496c-9acb-27c80a375098
    uid: 968575b2-0bd2-4aa1-9994-d05228053fab
  spec:
    idempotencyKey: work-item:6f708a2e-f54e-496c-9acb-27c80a375098:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:6f708a2e-f54e-496c-9acb-27c80a375098:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do incident-resolved","source":"released/incident-resolved","severity":"warning","timestamp":"2027-01-09T17:33:15Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack incident-resolved -n released --due 2027-01-09T17:32:16Z --for
        24h","Due":"Saturday, 9 January 2027, 17:32 UTC","Mark as done":"kubectl workitem
        complete incident-resolved -n released --due 2027-01-09T17:32:16Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze incident-resolved -n released --due 2027-01-09T17:32:16Z --for
        2h","Work item":"released/incident-resolved"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:7dde21dce31c75b75996ca61a6a258a75380a46e22718dfde23ac29014ae789b
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-09T17:33:15Z"
    workItemRef:
      name: incident-resolved
      uid: 6f708a2e-f54e-496c-9acb-27c80a375098
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:15Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:15Z"
    firstAttemptTime: "2027-01-09T17:33:15Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:33:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:15Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-09T17:33:15Z"
    sentTime: "2027-01-09T17:33:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6314862d-c979-4e2c-b8b1-205fbef9608c
    name: lapsed-completion-overdue-1-8a09e61b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: lapsed-completion
      uid: 6314862d-c979-4e2c-b8b1-205fbef9608c
    uid: 98c7e292-1167-45a3-8a80-cacda6822523
  spec:
    idempotencyKey: work-item:6314862d-c979-4e2c-b8b1-205fbef9608c:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6314862d-c979-4e2c-b8b1-205fbef9608c:status:Overdue:1:plain","source":"/namespaces/released/workitems/lapsed-completion","type":"dev.workitem.overdue.v1","subject":"lapsed-completion","time":"2027-01-09T17:32:59Z","datacontenttype":"application/json","data":{"namespace":"released","name":"lapsed-completion","uid":"6314862d-c979-4e2c-b8b1-205fbef9608c","title":"Do
        lapsed-completion","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:33:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do lapsed-completion","shortID":"8a09e61ba1c8d3e8758e30b8"}}'
      format: Webhook
    payloadDigest: sha256:26147e8f7f83b75504b69b47685a4e95c0c13b7f138d6b474fabb2722d215710
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:59Z"
    workItemRef:
      name: lapsed-completion
      uid: 6314862d-c979-4e2c-b8b1-205fbef9608c
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:59Z"
    firstAttemptTime: "2027-01-09T17:32:59Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:59Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:59Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:59Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:59Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:59Z"
    sentTime: "2027-01-09T17:32:59Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:59Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 32abe09a-1e6a-4356-a089-73ff5081d470
    name: lapsed-snooze-overdue-1-29d4dfe1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: lapsed-snooze
      uid: 32abe09a-1e6a-4356-a089-73ff5081d470
    uid: 9c03cdaf-bf33-4121-950d-8c5254a66eb8
  spec:
    idempotencyKey: work-item:32abe09a-1e6a-4356-a089-73ff5081d470:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:32abe09a-1e6a-4356-a089-73ff5081d470:status:Overdue:1:plain","source":"/namespaces/released/workitems/lapsed-snooze","type":"dev.workitem.overdue.v1","subject":"lapsed-snooze","time":"2027-01-09T17:32:59Z","datacontenttype":"application/json","data":{"namespace":"released","name":"lapsed-snooze","uid":"32abe09a-1e6a-4356-a089-73ff5081d470","title":"Do
        lapsed-snooze","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:33:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do lapsed-snooze","shortID":"29d4dfe1c9c4e2586d7b8939"}}'
      format: Webhook
    payloadDigest: sha256:853456527de9532229238b1035cf6e186b2559988f056d8ec6ceba56832a53f1
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:59Z"
    workItemRef:
      name: lapsed-snooze
      uid: 32abe09a-1e6a-4356-a089-73ff5081d470
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:59Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:59Z"
    firstAttemptTime: "2027-01-09T17:32:59Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:59Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:59Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:59Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:59Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:59Z"
    sentTime: "2027-01-09T17:32:59Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:18Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c5b810fd-19ae-4e3f-9e2b-843172890e37
    name: mail-deferred-overdue-1-e2d33cd0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: mail-deferred
      uid: c5b810fd-19ae-4e3f-9e2b-843172890e37
    uid: 3ac1dd86-fb58-4bf6-b0f2-8093fcf32180
  spec:
    idempotencyKey: work-item:c5b810fd-19ae-4e3f-9e2b-843172890e37:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do mail-deferred","text":"Overdue: Do mail-deferred\n\nDue:
        Saturday, 9 January 2027, 17:32 UTC\nAssignee: dave\nPriority: Normal\nWork
        item: released/mail-deferred\n\nAcknowledge:\nkubectl workitem ack mail-deferred
        -n released --due 2027-01-09T17:32:19Z --for 24h\n\nSnooze:\nkubectl workitem
        snooze mail-deferred -n released --due 2027-01-09T17:32:19Z --for 2h\n\nMark
        as done:\nkubectl workitem complete mail-deferred -n released --due 2027-01-09T17:32:19Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c42626\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do mail-deferred</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 9 January 2027, 17:32 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Assignee</th><td
        dir=\"auto\" style=\"padding:2px 0\">dave</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/mail-deferred</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack mail-deferred -n released --due 2027-01-09T17:32:19Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze mail-deferred -n released --due 2027-01-09T17:32:19Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete mail-deferred -n released --due 2027-01-09T17:32:19Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do mail-deferred'
      format: Email
    payloadDigest: sha256:454135d49647f11b5bb771954ec7006d1b9bd4bdcfd96167d381a846afd7448a
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-09T17:33:18Z"
    workItemRef:
      name: mail-deferred
      uid: c5b810fd-19ae-4e3f-9e2b-843172890e37
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:18Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:18Z"
    firstAttemptTime: "2027-01-09T17:33:18Z"
    guarantee: AtLeastOnce
    history:
    - deferredSince: "2027-01-09T17:33:18Z"
      finishTime: "2027-01-09T17:33:18Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 1
      outcome: Rejected
      reason: Unavailable
      recipient: dave@example.com
      startTime: "2027-01-09T17:33:18Z"
    lastAttempt:
      deferredSince: "2027-01-09T17:33:18Z"
      finishTime: "2027-01-09T17:33:18Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 1
      outcome: Rejected
      reason: Unavailable
      recipient: dave@example.com
      startTime: "2027-01-09T17:33:18Z"
    nextAttemptTime: "2027-01-09T17:33:20Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:33:18Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: aa6c11fe-b781-477f-a634-71628ad55188
    name: mail-rerouted-overdue-1-1d2853d3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: mail-rerouted
      uid: aa6c11fe-b781-477f-a634-71628ad55188
    uid: e8b83df0-0d5b-414a-8ccb-35053ce6628a
  spec:
    idempotencyKey: work-item:aa6c11fe-b781-477f-a634-71628ad55188:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do mail-rerouted","text":"Overdue: Do mail-rerouted\n\nDue:
        Saturday, 9 January 2027, 17:32 UTC\nAssignee: carol\nPriority: Normal\nWork
        item: released/mail-rerouted\n\nAcknowledge:\nkubectl workitem ack mail-rerouted
        -n released --due 2027-01-09T17:32:17Z --for 24h\n\nSnooze:\nkubectl workitem
        snooze mail-rerouted -n released --due 2027-01-09T17:32:17Z --for 2h\n\nMark
        as done:\nkubectl workitem complete mail-rerouted -n released --due 2027-01-09T17:32:17Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c42626\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do mail-rerouted</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 9 January 2027, 17:32 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Assignee</th><td
        dir=\"auto\" style=\"padding:2px 0\">carol</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/mail-rerouted</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack mail-rerouted -n released --due 2027-01-09T17:32:17Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze mail-rerouted -n released --due 2027-01-09T17:32:17Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete mail-rerouted -n released --due 2027-01-09T17:32:17Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do mail-rerouted'
      format: Email
    payloadDigest: sha256:1ccff99d9e8d5eb7ff35b192a5c358d25e1f937c3f0ce4f1f626d26e976e2601
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-09T17:33:16Z"
    workItemRef:
      name: mail-rerouted
      uid: aa6c11fe-b781-477f-a634-71628ad55188
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: the mail server replied 250 2.0.0 queued as 4711
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:17Z"
    firstAttemptTime: "2027-01-09T17:33:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'carol@example.com, the recipient for assignee "carol", was rejected,
        so the default recipient is notified instead. Check spec.recipients of the
        provider mail and the receiver''s settings: the mail server did not accept
        any recipient (spec.email.to, spec.recipients or the assignee): 550 5.1.1
        no such user'
      number: 1
      outcome: Rejected
      reason: RecipientRefused
      recipient: carol@example.com
      startTime: "2027-01-09T17:33:16Z"
    - finishTime: "2027-01-09T17:33:17Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 2
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:17Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:17Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: the mail server replied 250 2.0.0 queued as 4711
      number: 2
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:17Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Sent
    receipt: <work-item.aa6c11fe-b781-477f-a634-71628ad55188.status.Overdue.1.mail@example.com>
    retryStartTime: "2027-01-09T17:33:16Z"
    sentTime: "2027-01-09T17:33:17Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:17Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9c2caee3-5bec-4fad-9783-1df6ccee562c
    name: mail-rerouting-overdue-1-fd2539b6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: mail-rerouting
      uid: 9c2caee3-5bec-4fad-9783-1df6ccee562c
    uid: 03e45811-3de8-4f1e-a6f1-9104f513f94f
  spec:
    idempotencyKey: work-item:9c2caee3-5bec-4fad-9783-1df6ccee562c:status:Overdue:1:mail
    occurrence: 1
    payload:
      body: '{"subject":"Overdue: Do mail-rerouting","text":"Overdue: Do mail-rerouting\n\nDue:
        Saturday, 9 January 2027, 17:32 UTC\nAssignee: carol\nPriority: Normal\nWork
        item: released/mail-rerouting\n\nAcknowledge:\nkubectl workitem ack mail-rerouting
        -n released --due 2027-01-09T17:32:18Z --for 24h\n\nSnooze:\nkubectl workitem
        snooze mail-rerouting -n released --due 2027-01-09T17:32:18Z --for 2h\n\nMark
        as done:\nkubectl workitem complete mail-rerouting -n released --due 2027-01-09T17:32:18Z\n","html":"<!doctype
        html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\"
        content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light
        dark\">\n<title>Work item</title>\n</head>\n<body style=\"margin:0\">\n<div
        role=\"main\" style=\"max-width:560px;margin:0 auto;padding:16px;font-family:sans-serif;font-size:16px;line-height:1.5;overflow-wrap:anywhere;word-break:break-word\">\n<p
        style=\"margin:0 0 8px\"><b style=\"display:inline-block;padding:2px 10px;border-radius:4px;font-size:14px;color:#fff;background:#c42626\">Overdue</b></p>\n<h1
        dir=\"auto\" style=\"margin:0 0 12px;font-size:22px;line-height:1.3\">Do mail-rerouting</h1>\n<table
        style=\"border-collapse:collapse;font-size:15px\">\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Due</th><td
        dir=\"auto\" style=\"padding:2px 0\">Saturday, 9 January 2027, 17:32 UTC</td></tr>\n<tr><th
        align=\"left\" valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Assignee</th><td
        dir=\"auto\" style=\"padding:2px 0\">carol</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Priority</th><td
        dir=\"auto\" style=\"padding:2px 0\">Normal</td></tr>\n<tr><th align=\"left\"
        valign=\"top\" style=\"padding:2px 16px 2px 0;white-space:nowrap\">Work item</th><td
        dir=\"auto\" style=\"padding:2px 0\">released/mail-rerouting</td></tr>\n</table>\n<div
        style=\"margin-top:20px;border-top:1px solid #888;font-size:14px\">\n<p style=\"margin:12px
        0 4px\"><b>Acknowledge</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem ack mail-rerouting -n released --due 2027-01-09T17:32:18Z --for 24h</pre>\n<p
        style=\"margin:12px 0 4px\"><b>Snooze</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem snooze mail-rerouting -n released --due 2027-01-09T17:32:18Z --for
        2h</pre>\n<p style=\"margin:12px 0 4px\"><b>Mark as done</b></p>\n<pre style=\"margin:0;padding:8px;border:1px
        solid #888;border-radius:4px;font:13px/1.4 monospace;white-space:pre-wrap\">kubectl
        workitem complete mail-rerouting -n released --due 2027-01-09T17:32:18Z</pre>\n</div>\n</div>\n</body>\n</html>\n"}'
      contentType: application/json
      entry:
        headline: 'Overdue: Do mail-rerouting'
      format: Email
    payloadDigest: sha256:ac5aa37172734a2a5a8b465a58ea208ad8937bd1c687ef43526c9fda08e3acae
    providerName: mail
    transition: Overdue
    transitionTime: "2027-01-09T17:33:17Z"
    workItemRef:
      name: mail-rerouting
      uid: 9c2caee3-5bec-4fad-9783-1df6ccee562c
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:17Z"
      message: the NotificationProvider mail is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:18Z"
    firstAttemptTime: "2027-01-09T17:33:17Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:17Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'carol@example.com, the recipient for assignee "carol", was rejected,
        so the default recipient is notified instead. Check spec.recipients of the
        provider mail and the receiver''s settings: the mail server did not accept
        any recipient (spec.email.to, spec.recipients or the assignee): 550 5.1.1
        no such user'
      number: 1
      outcome: Rejected
      reason: RecipientRefused
      recipient: carol@example.com
      startTime: "2027-01-09T17:33:17Z"
    - finishTime: "2027-01-09T17:33:18Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 2
      outcome: Rejected
      reason: Unavailable
      startTime: "2027-01-09T17:33:18Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:18Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'the mail server did not accept any recipient (spec.email.to, spec.recipients
        or the assignee): 450 4.2.1 try again later'
      number: 2
      outcome: Rejected
      reason: Unavailable
      startTime: "2027-01-09T17:33:18Z"
    nextAttemptTime: "2027-01-09T17:33:21Z"
    observedCorrectionTime: "2027-01-09T17:32:00Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:33:17Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f7fd33ba-2a79-485f-b425-496f50ab8dbb
    name: marked-overdue-1-29947e56
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: marked
      uid: f7fd33ba-2a79-485f-b425-496f50ab8dbb
    uid: 6a6d6b3e-21d6-4a90-85bf-eaed7b6c8522
  spec:
    idempotencyKey: work-item:f7fd33ba-2a79-485f-b425-496f50ab8dbb:status:Overdue:1:rejecting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f7fd33ba-2a79-485f-b425-496f50ab8dbb:status:Overdue:1:rejecting","source":"/namespaces/released/workitems/marked","type":"dev.workitem.overdue.v1","subject":"marked","time":"2027-01-09T17:34:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"marked","uid":"f7fd33ba-2a79-485f-b425-496f50ab8dbb","title":"Do
        marked","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do marked","shortID":"29947e56d7a322c1ef0e3e8c"}}'
      format: Webhook
    payloadDigest: sha256:1ebb4eb05d7670740524be3cf5d40b868f9ebc2c3b15198c44c3c32b250f4abf
    providerName: rejecting
    transition: Overdue
    transitionTime: "2027-01-09T17:34:21Z"
    workItemRef:
      name: marked
      uid: f7fd33ba-2a79-485f-b425-496f50ab8dbb
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:26Z"
      message: 'by ada: They were called.'
      observedGeneration: 1
      reason: MarkedSent
      status: "True"
      type: Delivered
    decision:
      action: MarkSent
      by: ada
      reason: They were called.
      time: "2027-01-09T17:34:26Z"
    finishedTime: "2027-01-09T17:34:26Z"
    firstAttemptTime: "2027-01-09T17:34:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:34:21Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:34:21Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:34:21Z"
    sentTime: "2027-01-09T17:34:26Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: fd02a4f7-96df-44dd-b0b5-a9724937147f
    name: missed-20270109t1732-overdue-1-0022270d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: missed-20270109t1732
      uid: fd02a4f7-96df-44dd-b0b5-a9724937147f
    uid: 5b990382-5c00-4128-a759-40f77b3e3fd5
  spec:
    idempotencyKey: work-item:fd02a4f7-96df-44dd-b0b5-a9724937147f:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:fd02a4f7-96df-44dd-b0b5-a9724937147f:status:Overdue:1:plain","source":"/namespaces/released/workitems/missed-20270109t1732","type":"dev.workitem.overdue.v1","subject":"missed-20270109t1732","time":"2027-01-09T17:32:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"missed-20270109t1732","uid":"fd02a4f7-96df-44dd-b0b5-a9724937147f","title":"Review
        missed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:32:00Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Review missed","shortID":"0022270d81d4460d0bfb097d"}}'
      format: Webhook
    payloadDigest: sha256:e4ceeb76e4eff17402112267d07bd22f7ba0feb12c72354740fd66e1e1dcff27
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:01Z"
    workItemRef:
      name: missed-20270109t1732
      uid: fd02a4f7-96df-44dd-b0b5-a9724937147f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:01Z"
    firstAttemptTime: "2027-01-09T17:32:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:01Z"
      holder: vm_cd019c27-01bc-472b-a0c8-6ded0bda0032
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:01Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:01Z"
      holder: vm_cd019c27-01bc-472b-a0c8-6ded0bda0032
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:01Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:01Z"
    sentTime: "2027-01-09T17:32:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
    name: overdue-overdue-1-38a8e833
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
    uid: f8bb5b75-d0fe-4c80-9c82-6102e8e25074
  spec:
    idempotencyKey: work-item:da0664b5-a93d-4c66-89b5-9545c7dafe15:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:da0664b5-a93d-4c66-89b5-9545c7dafe15:status:Overdue:1:accepting","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"da0664b5-a93d-4c66-89b5-9545c7dafe15","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"38a8e833788ccb74440295f1"}}'
      format: Webhook
    payloadDigest: sha256:caf6e6c904db19d51664dab424d81603470b97cb9ff5a1989e1fd9de67461005
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: overdue
      uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:15Z"
    firstAttemptTime: "2027-01-09T17:32:15Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:15Z"
    sentTime: "2027-01-09T17:32:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
    name: overdue-overdue-1-b7c87159
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: overdue
      uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
    uid: 2010827f-39ea-4b20-9aaf-fa89da461f61
  spec:
    idempotencyKey: work-item:da0664b5-a93d-4c66-89b5-9545c7dafe15:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:da0664b5-a93d-4c66-89b5-9545c7dafe15:status:Overdue:1:plain","source":"/namespaces/released/workitems/overdue","type":"dev.workitem.overdue.v1","subject":"overdue","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"overdue","uid":"da0664b5-a93d-4c66-89b5-9545c7dafe15","title":"Do
        overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do overdue","shortID":"b7c87159c9054fc349ebe056"}}'
      format: Webhook
    payloadDigest: sha256:5e0f01f3d257b90572313644b95fc6ec4739922ea1e62b35afff230ea9e56d21
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: overdue
      uid: da0664b5-a93d-4c66-89b5-9545c7dafe15
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:15Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:15Z"
    firstAttemptTime: "2027-01-09T17:32:15Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:15Z"
    sentTime: "2027-01-09T17:32:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:20Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
    name: plugin-ack-expired-overdue-1-289cf1c8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
    uid: 54b9e894-ad92-447a-9714-44b5ff3df8ed
  spec:
    idempotencyKey: work-item:41faf2b9-7a5d-4741-9bc0-2272bd3d05e6:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:41faf2b9-7a5d-4741-9bc0-2272bd3d05e6:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.overdue.v1","subject":"plugin-ack-expired","time":"2027-01-09T17:32:20Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"41faf2b9-7a5d-4741-9bc0-2272bd3d05e6","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:21Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-ack-expired","shortID":"289cf1c8ad8cdb1c994b62fa"}}'
      format: Webhook
    payloadDigest: sha256:d55b87c02d05f85598c3d9078cd1d15b90fcce77549d84e0dc35ae05f67cf59a
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:20Z"
    workItemRef:
      name: plugin-ack-expired
      uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:20Z"
    firstAttemptTime: "2027-01-09T17:32:20Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:20Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:20Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:20Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:20Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:20Z"
    sentTime: "2027-01-09T17:32:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:25Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
    name: plugin-ack-expired-repeated-1-1-260bce77
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-ack-expired
      uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
    uid: 3165988a-408a-4364-87d3-de0a16b8ea45
  spec:
    idempotencyKey: work-item:41faf2b9-7a5d-4741-9bc0-2272bd3d05e6:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:41faf2b9-7a5d-4741-9bc0-2272bd3d05e6:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/plugin-ack-expired","type":"dev.workitem.repeated.v1","subject":"plugin-ack-expired","time":"2027-01-09T17:32:25Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-ack-expired","uid":"41faf2b9-7a5d-4741-9bc0-2272bd3d05e6","title":"Do
        plugin-ack-expired","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:21Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Acknowledgement
        ended, overdue: Do plugin-ack-expired","cause":"AcknowledgementEnded","shortID":"260bce776cd496ed15085ada"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:4c2f0706e8003f2913533846832d5161a7b5f0e098ec2a55e87c5a42e58f51f6
    providerName: plain
    transition: Repeated
    transitionTime: "2027-01-09T17:32:25Z"
    workItemRef:
      name: plugin-ack-expired
      uid: 41faf2b9-7a5d-4741-9bc0-2272bd3d05e6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:25Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:25Z"
    firstAttemptTime: "2027-01-09T17:32:25Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:25Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:25Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:25Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:25Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:25Z"
    sentTime: "2027-01-09T17:32:25Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 326aba4e-84e7-4622-8507-cb17807dbdb1
    name: plugin-acknowledged-overdue-1-3b2744da
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-acknowledged
      uid: 326aba4e-84e7-4622-8507-cb17807dbdb1
    uid: f2c13672-a021-439f-adff-0a4d1e4c39f0
  spec:
    idempotencyKey: work-item:326aba4e-84e7-4622-8507-cb17807dbdb1:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:326aba4e-84e7-4622-8507-cb17807dbdb1:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-acknowledged","type":"dev.workitem.overdue.v1","subject":"plugin-acknowledged","time":"2027-01-09T17:32:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-acknowledged","uid":"326aba4e-84e7-4622-8507-cb17807dbdb1","title":"Do
        plugin-acknowledged","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:20Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-acknowledged","shortID":"3b2744da5685a6d676f4cf9f"}}'
      format: Webhook
    payloadDigest: sha256:5de9b90bf06fc08ecd4ad8844f3abfdd65bd7532dfb9b2ae5cc619d6a66734dd
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:19Z"
    workItemRef:
      name: plugin-acknowledged
      uid: 326aba4e-84e7-4622-8507-cb17807dbdb1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:19Z"
    firstAttemptTime: "2027-01-09T17:32:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:19Z"
    sentTime: "2027-01-09T17:32:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7062c404-f302-44c3-bd38-8305dcc1cf44
    name: plugin-cancelled-overdue-1-4ed54d8e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-cancelled
      uid: 7062c404-f302-44c3-bd38-8305dcc1cf44
    uid: c87c4f33-9a9e-4d9a-b346-ceaf1ef4eaa9
  spec:
    idempotencyKey: work-item:7062c404-f302-44c3-bd38-8305dcc1cf44:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7062c404-f302-44c3-bd38-8305dcc1cf44:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-cancelled","type":"dev.workitem.overdue.v1","subject":"plugin-cancelled","time":"2027-01-09T17:32:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-cancelled","uid":"7062c404-f302-44c3-bd38-8305dcc1cf44","title":"Do
        plugin-cancelled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-cancelled","shortID":"4ed54d8ea6b4b9f4d563c4a5"}}'
      format: Webhook
    payloadDigest: sha256:ebd37f4c55b63d5cafdce023f628383bc1887a00b3beadb919d32f5142d5b0e8
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:21Z"
    workItemRef:
      name: plugin-cancelled
      uid: 7062c404-f302-44c3-bd38-8305dcc1cf44
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:21Z"
    firstAttemptTime: "2027-01-09T17:32:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:21Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:21Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:21Z"
    sentTime: "2027-01-09T17:32:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 629599cc-c76e-4c62-8804-29e69e2f485a
    name: plugin-completed-overdue-1-8fe5e4f9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-completed
      uid: 629599cc-c76e-4c62-8804-29e69e2f485a
    uid: f446a35f-c24a-47cc-a1b1-98e45e3cda05
  spec:
    idempotencyKey: work-item:629599cc-c76e-4c62-8804-29e69e2f485a:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:629599cc-c76e-4c62-8804-29e69e2f485a:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-completed","type":"dev.workitem.overdue.v1","subject":"plugin-completed","time":"2027-01-09T17:32:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-completed","uid":"629599cc-c76e-4c62-8804-29e69e2f485a","title":"Do
        plugin-completed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:22Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-completed","shortID":"8fe5e4f9c79cc25f6cc44a80"}}'
      format: Webhook
    payloadDigest: sha256:cdc3fe03af2f0dd22535b5795095bd14f709482cdde73bf2c73e1a9b8bdad564
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:21Z"
    workItemRef:
      name: plugin-completed
      uid: 629599cc-c76e-4c62-8804-29e69e2f485a
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:21Z"
    firstAttemptTime: "2027-01-09T17:32:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:21Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:21Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:21Z"
    sentTime: "2027-01-09T17:32:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:20Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b6491f45-ca7c-46ce-9ae1-fe16f85f35ca
    name: plugin-snoozed-overdue-1-2340df8c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: plugin-snoozed
      uid: b6491f45-ca7c-46ce-9ae1-fe16f85f35ca
    uid: 7326019c-90dd-46b5-b85e-2da1eebef3d3
  spec:
    idempotencyKey: work-item:b6491f45-ca7c-46ce-9ae1-fe16f85f35ca:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b6491f45-ca7c-46ce-9ae1-fe16f85f35ca:status:Overdue:1:plain","source":"/namespaces/released/workitems/plugin-snoozed","type":"dev.workitem.overdue.v1","subject":"plugin-snoozed","time":"2027-01-09T17:32:20Z","datacontenttype":"application/json","data":{"namespace":"released","name":"plugin-snoozed","uid":"b6491f45-ca7c-46ce-9ae1-fe16f85f35ca","title":"Do
        plugin-snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:21Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do plugin-snoozed","shortID":"2340df8c5c9dd90723e0129e"}}'
      format: Webhook
    payloadDigest: sha256:18e5ca5e030b4a126f9d44a81ba20723297564c5fdc54dc05cdfb6f8b9341836
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:20Z"
    workItemRef:
      name: plugin-snoozed
      uid: b6491f45-ca7c-46ce-9ae1-fe16f85f35ca
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:20Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:20Z"
    firstAttemptTime: "2027-01-09T17:32:20Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:20Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:20Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:20Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:20Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:20Z"
    sentTime: "2027-01-09T17:32:20Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: acec6edd-74be-4017-841e-94445ea3cfa0
    name: reminded-reminder-604800-1799688740-1-a3452a9b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reminded
      uid: acec6edd-74be-4017-841e-94445ea3cfa0
    uid: 3bfc3f77-a869-485b-9bd5-6742b83e431b
  spec:
    idempotencyKey: work-item:acec6edd-74be-4017-841e-94445ea3cfa0:status:Reminder-604800-1799688740:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:acec6edd-74be-4017-841e-94445ea3cfa0:status:Reminder-604800-1799688740:1:plain","source":"/namespaces/released/workitems/reminded","type":"dev.workitem.reminder.v1","subject":"reminded","time":"2027-01-09T17:32:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reminded","uid":"acec6edd-74be-4017-841e-94445ea3cfa0","title":"Do
        reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-11T17:32:20Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        11 January 2027, 17:32 UTC: Do reminded","shortID":"a3452a9b7cbfa3be5c9f85e4"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:0daab5f43e7ca2a8a4882f5f60ee56c89f9bca52634e0542b4c950ed1cdc8a7c
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-09T17:32:19Z"
    workItemRef:
      name: reminded
      uid: acec6edd-74be-4017-841e-94445ea3cfa0
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:19Z"
    firstAttemptTime: "2027-01-09T17:32:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:19Z"
    sentTime: "2027-01-09T17:32:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d75caf53-0024-4147-9928-249b5910ba4d
    name: renewed-by-interval-overdue-1-fe07ab20
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-by-interval
      uid: d75caf53-0024-4147-9928-249b5910ba4d
    uid: ef614940-0448-4e1b-b824-56b621840663
  spec:
    idempotencyKey: work-item:d75caf53-0024-4147-9928-249b5910ba4d:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:d75caf53-0024-4147-9928-249b5910ba4d:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-by-interval","type":"dev.workitem.overdue.v1","subject":"renewed-by-interval","time":"2027-01-09T17:32:35Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-by-interval","uid":"d75caf53-0024-4147-9928-249b5910ba4d","title":"Do
        renewed-by-interval","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:32:36Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-by-interval","shortID":"fe07ab20cb94e7196bedefe7"}}'
      format: Webhook
    payloadDigest: sha256:2603d89d7967965bd76d853389d41a77df825b159e70e441c8790232812b9c64
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:35Z"
    workItemRef:
      name: renewed-by-interval
      uid: d75caf53-0024-4147-9928-249b5910ba4d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:35Z"
    firstAttemptTime: "2027-01-09T17:32:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:35Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:35Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:35Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:35Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:35Z"
    sentTime: "2027-01-09T17:32:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 79871d9c-c8ed-41ab-a702-410d3b217b66
    name: renewed-misleading-overdue-1-a262e35a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-misleading
      uid: 79871d9c-c8ed-41ab-a702-410d3b217b66
    uid: 0d5811d8-2195-447d-9007-5bf6318e0040
  spec:
    idempotencyKey: work-item:79871d9c-c8ed-41ab-a702-410d3b217b66:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:79871d9c-c8ed-41ab-a702-410d3b217b66:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-misleading","type":"dev.workitem.overdue.v1","subject":"renewed-misleading","time":"2027-01-09T17:32:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-misleading","uid":"79871d9c-c8ed-41ab-a702-410d3b217b66","title":"Do
        renewed-misleading","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:32:37Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-misleading","shortID":"a262e35af6830d8336aa5944"}}'
      format: Webhook
    payloadDigest: sha256:f03fa22bc5205e7663415c8625bd2ac57be9c40d850775513b7f59a422b44c8c
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:36Z"
    workItemRef:
      name: renewed-misleading
      uid: 79871d9c-c8ed-41ab-a702-410d3b217b66
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:36Z"
    firstAttemptTime: "2027-01-09T17:32:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:36Z"
    sentTime: "2027-01-09T17:32:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 46e45608-a359-4254-8d87-bf14ce8db207
    name: renewed-overdue-1-b999503b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed
      uid: 46e45608-a359-4254-8d87-bf14ce8db207
    uid: 9af3f69c-1fb2-48de-b953-0a700eafd1dc
  spec:
    idempotencyKey: work-item:46e45608-a359-4254-8d87-bf14ce8db207:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:46e45608-a359-4254-8d87-bf14ce8db207:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed","type":"dev.workitem.overdue.v1","subject":"renewed","time":"2027-01-09T17:32:35Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed","uid":"46e45608-a359-4254-8d87-bf14ce8db207","title":"Do
        renewed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:32:36Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed","shortID":"b999503b7427b8825f71c012"}}'
      format: Webhook
    payloadDigest: sha256:2fb8c643f695bc93f604892268c9f7e623087efee85becccdfbd696b8b36ef5a
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:35Z"
    workItemRef:
      name: renewed
      uid: 46e45608-a359-4254-8d87-bf14ce8db207
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:35Z"
    firstAttemptTime: "2027-01-09T17:32:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:35Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:35Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:35Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:35Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:35Z"
    sentTime: "2027-01-09T17:32:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 9dd1d25d-fcbe-467b-af63-fc083a9be02b
    name: renewed-overridden-overdue-1-0fc28ba4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden
      uid: 9dd1d25d-fcbe-467b-af63-fc083a9be02b
    uid: 85830dbc-783f-42cb-871b-303a7fb7f75c
  spec:
    idempotencyKey: work-item:9dd1d25d-fcbe-467b-af63-fc083a9be02b:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:9dd1d25d-fcbe-467b-af63-fc083a9be02b:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden","type":"dev.workitem.overdue.v1","subject":"renewed-overridden","time":"2027-01-09T17:32:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden","uid":"9dd1d25d-fcbe-467b-af63-fc083a9be02b","title":"Do
        renewed-overridden","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:32:37Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden","shortID":"0fc28ba4e5f71429bc21b606"}}'
      format: Webhook
    payloadDigest: sha256:d2c50d80533f18a05540dc9ca40b1b1b0eac493e6e3483171113b85ee05cd5e7
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:36Z"
    workItemRef:
      name: renewed-overridden
      uid: 9dd1d25d-fcbe-467b-af63-fc083a9be02b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:36Z"
    firstAttemptTime: "2027-01-09T17:32:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:36Z"
    sentTime: "2027-01-09T17:32:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
    name: renewed-overridden-overdue-overdue-1-5da50e8f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
    uid: a316608d-d351-4bbe-8a9d-09795163c243
  spec:
    idempotencyKey: work-item:93475d3c-c4e5-4088-9ee1-d84c9352e647:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:93475d3c-c4e5-4088-9ee1-d84c9352e647:status:Overdue:1:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2027-01-09T17:32:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"93475d3c-c4e5-4088-9ee1-d84c9352e647","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T17:32:37Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"5da50e8f6f7beab7db8f9a67"}}'
      format: Webhook
    payloadDigest: sha256:896dd876bc862278452c37db80556f7be9aa3dc2986f885990180c19ef8516fd
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:36Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:36Z"
    firstAttemptTime: "2027-01-09T17:32:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:36Z"
    sentTime: "2027-01-09T17:32:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:36Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
    name: renewed-overridden-overdue-overdue-2-1e5a007a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: renewed-overridden-overdue
      uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
    uid: 04e8433a-fd5c-420e-8a2a-aad88603d65d
  spec:
    idempotencyKey: work-item:93475d3c-c4e5-4088-9ee1-d84c9352e647:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:93475d3c-c4e5-4088-9ee1-d84c9352e647:status:Overdue:2:plain","source":"/namespaces/released/workitems/renewed-overridden-overdue","type":"dev.workitem.overdue.v1","subject":"renewed-overridden-overdue","time":"2027-01-09T17:32:36Z","datacontenttype":"application/json","data":{"namespace":"released","name":"renewed-overridden-overdue","uid":"93475d3c-c4e5-4088-9ee1-d84c9352e647","title":"Do
        renewed-overridden-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-06T18:32:37Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"2
        days overdue: Do renewed-overridden-overdue","shortID":"1e5a007a576ae1cec5aadc2c"}}'
      format: Webhook
    payloadDigest: sha256:40fa90deddaa84ccdd398d832482784f12406877fda67da9bf6683d5a4c74348
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:36Z"
    workItemRef:
      name: renewed-overridden-overdue
      uid: 93475d3c-c4e5-4088-9ee1-d84c9352e647
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:36Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:36Z"
    firstAttemptTime: "2027-01-09T17:32:36Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:36Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:36Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:36Z"
    sentTime: "2027-01-09T17:32:36Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b534500a-189d-4ff4-8fbd-8070c5de4297
    name: reopened-overdue-1-c273dcc0
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: b534500a-189d-4ff4-8fbd-8070c5de4297
    uid: a8a3f483-7b54-4051-83e7-da44308a8a26
  spec:
    idempotencyKey: work-item:b534500a-189d-4ff4-8fbd-8070c5de4297:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b534500a-189d-4ff4-8fbd-8070c5de4297:status:Overdue:1:accepting","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2027-01-09T17:32:16Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"b534500a-189d-4ff4-8fbd-8070c5de4297","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"c273dcc05b7a75c01dbc9e24"}}'
      format: Webhook
    payloadDigest: sha256:157fd9b8be3f275149908b24fe71ea7319dd3e4b94d4e1c2de6a882d7385a91d
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:16Z"
    workItemRef:
      name: reopened
      uid: b534500a-189d-4ff4-8fbd-8070c5de4297
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b534500a-189d-4ff4-8fbd-8070c5de4297
    name: reopened-overdue-1-f57a3672
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: reopened
      uid: b534500a-189d-4ff4-8fbd-8070c5de4297
    uid: edc8e9d9-b04a-4cc4-8b82-35bbce673cca
  spec:
    idempotencyKey: work-item:b534500a-189d-4ff4-8fbd-8070c5de4297:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b534500a-189d-4ff4-8fbd-8070c5de4297:status:Overdue:1:plain","source":"/namespaces/released/workitems/reopened","type":"dev.workitem.overdue.v1","subject":"reopened","time":"2027-01-09T17:32:16Z","datacontenttype":"application/json","data":{"namespace":"released","name":"reopened","uid":"b534500a-189d-4ff4-8fbd-8070c5de4297","title":"Do
        reopened","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do reopened","shortID":"f57a36720495238acba56064"}}'
      format: Webhook
    payloadDigest: sha256:75a658dbd40d8c1a3882c022b89c691d6f6e4b34e09b9a31dfd2cb70b20cb331
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:16Z"
    workItemRef:
      name: reopened
      uid: b534500a-189d-4ff4-8fbd-8070c5de4297
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 76338f33-50c0-4858-8a1c-19d24ac30090
    name: repeated-overdue-1-ff66988b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: 76338f33-50c0-4858-8a1c-19d24ac30090
    uid: 6adbae2d-61da-44da-a99c-d6461c54fcb0
  spec:
    idempotencyKey: work-item:76338f33-50c0-4858-8a1c-19d24ac30090:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:76338f33-50c0-4858-8a1c-19d24ac30090:status:Overdue:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.overdue.v1","subject":"repeated","time":"2027-01-09T17:32:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"76338f33-50c0-4858-8a1c-19d24ac30090","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-08T17:32:35Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"23
        hours overdue: Do repeated","shortID":"ff66988b2486cea47c66b095"}}'
      format: Webhook
    payloadDigest: sha256:a2fc4cbbfc61317484a1d67cd94a4b09e93b23e7e88266b6fa3d7d689f039cd5
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:19Z"
    workItemRef:
      name: repeated
      uid: 76338f33-50c0-4858-8a1c-19d24ac30090
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:19Z"
    firstAttemptTime: "2027-01-09T17:32:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:19Z"
    sentTime: "2027-01-09T17:32:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:35Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 76338f33-50c0-4858-8a1c-19d24ac30090
    name: repeated-repeated-1-1-2a982866
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: repeated
      uid: 76338f33-50c0-4858-8a1c-19d24ac30090
    uid: 7f02045a-8f00-4ba6-973d-bc252e419a99
  spec:
    idempotencyKey: work-item:76338f33-50c0-4858-8a1c-19d24ac30090:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:76338f33-50c0-4858-8a1c-19d24ac30090:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/repeated","type":"dev.workitem.repeated.v1","subject":"repeated","time":"2027-01-09T17:32:35Z","datacontenttype":"application/json","data":{"namespace":"released","name":"repeated","uid":"76338f33-50c0-4858-8a1c-19d24ac30090","title":"Do
        repeated","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-08T17:32:35Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Still
        open, 24 hours overdue: Do repeated","shortID":"2a98286632fa0659638c58b8"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:e28d4114d1215e78bf548b04e2a369adf01b92d94908087dd16b7a3259879036
    providerName: plain
    transition: Repeated
    transitionTime: "2027-01-09T17:32:35Z"
    workItemRef:
      name: repeated
      uid: 76338f33-50c0-4858-8a1c-19d24ac30090
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:35Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:35Z"
    firstAttemptTime: "2027-01-09T17:32:35Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:35Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:35Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:35Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:35Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:35Z"
    sentTime: "2027-01-09T17:32:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c96be620-2696-4b56-89cd-d8c7a6c21a9b
    name: rescheduled-overdue-1-b22e9470
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled
      uid: c96be620-2696-4b56-89cd-d8c7a6c21a9b
    uid: 053687ee-4e35-4728-a2b4-db8aaf662617
  spec:
    idempotencyKey: work-item:c96be620-2696-4b56-89cd-d8c7a6c21a9b:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c96be620-2696-4b56-89cd-d8c7a6c21a9b:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled","type":"dev.workitem.overdue.v1","subject":"rescheduled","time":"2027-01-09T17:32:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled","uid":"c96be620-2696-4b56-89cd-d8c7a6c21a9b","title":"Do
        rescheduled","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:38Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled","shortID":"b22e9470cc95bd5544f2596f"}}'
      format: Webhook
    payloadDigest: sha256:e3a986d35127c7de07a5f763047c4ca9989d2788eec0ba94e8efaf21105f226a
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:37Z"
    workItemRef:
      name: rescheduled
      uid: c96be620-2696-4b56-89cd-d8c7a6c21a9b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:37Z"
    firstAttemptTime: "2027-01-09T17:32:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:37Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:37Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:37Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:37Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:37Z"
    sentTime: "2027-01-09T17:32:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:49Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: a0a0646a-5391-4700-8a5e-e3d6c10044ad
    name: rescheduled-overdue-overdue-1-9f21c1be
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-overdue
      uid: a0a0646a-5391-4700-8a5e-e3d6c10044ad
    uid: a1b6c5db-3c88-4bc0-ba5b-44fea3af680c
  spec:
    idempotencyKey: work-item:a0a0646a-5391-4700-8a5e-e3d6c10044ad:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:a0a0646a-5391-4700-8a5e-e3d6c10044ad:status:Overdue:1:plain","source":"/namespaces/released/workitems/rescheduled-overdue","type":"dev.workitem.overdue.v1","subject":"rescheduled-overdue","time":"2027-01-09T17:32:49Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-overdue","uid":"a0a0646a-5391-4700-8a5e-e3d6c10044ad","title":"Do
        rescheduled-overdue","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:32:49Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do rescheduled-overdue","shortID":"9f21c1beb1abbd2adfef45ea"}}'
      format: Webhook
    payloadDigest: sha256:0ed6806620ffd7a891b5c76eb30cf9e4e1482ea2cab0b1cc30c0358e53a1d1b2
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:49Z"
    workItemRef:
      name: rescheduled-overdue
      uid: a0a0646a-5391-4700-8a5e-e3d6c10044ad
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:49Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:49Z"
    firstAttemptTime: "2027-01-09T17:32:49Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:49Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:49Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:49Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:49Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:49Z"
    sentTime: "2027-01-09T17:32:49Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:37Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 873f66cb-0236-4cbd-b265-12415de425a3
    name: rescheduled-reminded-reminder-604800-1799775158-1-b209c135
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: rescheduled-reminded
      uid: 873f66cb-0236-4cbd-b265-12415de425a3
    uid: 73cc9e9e-7455-463f-acf3-89f0cb8b5180
  spec:
    idempotencyKey: work-item:873f66cb-0236-4cbd-b265-12415de425a3:status:Reminder-604800-1799775158:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:873f66cb-0236-4cbd-b265-12415de425a3:status:Reminder-604800-1799775158:1:plain","source":"/namespaces/released/workitems/rescheduled-reminded","type":"dev.workitem.reminder.v1","subject":"rescheduled-reminded","time":"2027-01-09T17:32:37Z","datacontenttype":"application/json","data":{"namespace":"released","name":"rescheduled-reminded","uid":"873f66cb-0236-4cbd-b265-12415de425a3","title":"Do
        rescheduled-reminded","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-12T17:32:38Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        12 January 2027, 17:32 UTC: Do rescheduled-reminded","shortID":"b209c135da691f13489e06af"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:5079e52c0778ca49e89364cc3d80ba8d275ca4bac92218d059ce343a5e5faaa6
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-09T17:32:37Z"
    workItemRef:
      name: rescheduled-reminded
      uid: 873f66cb-0236-4cbd-b265-12415de425a3
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:37Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:37Z"
    firstAttemptTime: "2027-01-09T17:32:37Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:37Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:37Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:37Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:37Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:37Z"
    sentTime: "2027-01-09T17:32:37Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6cb1e6ac-2287-4a2d-8c01-0b0c549379d9
    name: restored-held-overdue-1-d8aa8d51
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-held
      uid: 6cb1e6ac-2287-4a2d-8c01-0b0c549379d9
    uid: ec66753c-fdfd-4202-acf3-c45c9541bb5e
  spec:
    idempotencyKey: work-item:6cb1e6ac-2287-4a2d-8c01-0b0c549379d9:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6cb1e6ac-2287-4a2d-8c01-0b0c549379d9:status:Overdue:1:holding","source":"/namespaces/released/workitems/restored-held","type":"dev.workitem.overdue.v1","subject":"restored-held","time":"2027-01-09T17:32:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-held","uid":"6cb1e6ac-2287-4a2d-8c01-0b0c549379d9","title":"Do
        restored-held","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-held","shortID":"d8aa8d516039af13fdcf4cc3"}}'
      format: Webhook
    payloadDigest: sha256:472130d52b92edcdcb96e49516ad9f23ad841876dbe17132de6f9a8dc21c3b4d
    previousKey: work-item:e14e3fb0-31d8-4ef8-a59c-4c8576e26c13:status:Overdue:1:holding
    providerName: holding
    transition: Overdue
    transitionTime: "2027-01-09T17:32:02Z"
    workItemRef:
      name: restored-held
      uid: 6cb1e6ac-2287-4a2d-8c01-0b0c549379d9
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:e14e3fb0-31d8-4ef8-a59c-4c8576e26c13:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-d8aa8d51`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-d8aa8d51 --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: the WorkItem was restored from a backup, and the provider may already
        have accepted this notification with the key work-item:e14e3fb0-31d8-4ef8-a59c-4c8576e26c13:status:Overdue:1:holding;
        to send the notification again, run `kubectl workitem -n released outbox replay
        restored-held-overdue-1-d8aa8d51`; if it has arrived, run `kubectl workitem
        -n released outbox resolve restored-held-overdue-1-d8aa8d51 --mark sent --reason
        "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-09T17:32:03Z"
    observedGeneration: 1
    phase: Held
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: restored-incident-cleared-deletion-a9d56312c9ba-1-69e52386
    namespace: released
    uid: b5d168b5-e88c-4220-88bf-d7024fa53923
  spec:
    idempotencyKey: work-item:6c59e54b-7fc6-48f8-8891-fd35b0d6144c:status:Cleared-deletion-a9d56312c9ba:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:6c59e54b-7fc6-48f8-8891-fd35b0d6144c:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:637f82c3d2f43b879dfb9b69206ec53171bdad81edf0e8ff493dfa2c6b8a14d8
    providerName: pager
    transition: Cleared
    workItemRef:
      name: restored-incident
      uid: 6c59e54b-7fc6-48f8-8891-fd35b0d6144c
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: 'dormant: resolves the incident work-item:6c59e54b-7fc6-48f8-8891-fd35b0d6144c:status:Overdue:1:pager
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
    creationTimestamp: "2027-01-09T17:32:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ac788a49-8c3e-4651-ba02-c48620224d2a
    name: restored-pending-overdue-1-cef19400
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: restored-pending
      uid: ac788a49-8c3e-4651-ba02-c48620224d2a
    uid: 71a3b770-f57b-4f85-a6ca-a1f39af9a76c
  spec:
    idempotencyKey: work-item:ac788a49-8c3e-4651-ba02-c48620224d2a:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ac788a49-8c3e-4651-ba02-c48620224d2a:status:Overdue:1:suspended","source":"/namespaces/released/workitems/restored-pending","type":"dev.workitem.overdue.v1","subject":"restored-pending","time":"2027-01-09T17:32:02Z","datacontenttype":"application/json","data":{"namespace":"released","name":"restored-pending","uid":"ac788a49-8c3e-4651-ba02-c48620224d2a","title":"Do
        restored-pending","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:03Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do restored-pending","shortID":"cef194000cb73cdaff492d1f"}}'
      format: Webhook
    payloadDigest: sha256:cca7b443ac94589cdd930bdabe3c3bcef62e58d0e9722ad00b10d0b00e3e2dae
    previousKey: work-item:d4593e1d-90d5-4573-8fff-3b44810b1344:status:Overdue:1:suspended
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-09T17:32:02Z"
    workItemRef:
      name: restored-pending
      uid: ac788a49-8c3e-4651-ba02-c48620224d2a
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:32:03Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:32:03Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
    name: snoozed-overdue-1-12d8c5b8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
    uid: d4440d13-71f5-4951-95f0-5ac9fd80d52d
  spec:
    idempotencyKey: work-item:8e4551ba-118c-4cb0-9608-79115e1a85af:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8e4551ba-118c-4cb0-9608-79115e1a85af:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"8e4551ba-118c-4cb0-9608-79115e1a85af","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"12d8c5b8cee714cdbd22fa70"}}'
      format: Webhook
    payloadDigest: sha256:92977a22f77d5e00249ffdf92cee003a2d248d6f28b949d992136b685c90908c
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: snoozed
      uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
    name: snoozed-overdue-1-cf2f46be
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed
      uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
    uid: db35cc20-ac58-4201-a349-5933fbf7c012
  spec:
    idempotencyKey: work-item:8e4551ba-118c-4cb0-9608-79115e1a85af:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:8e4551ba-118c-4cb0-9608-79115e1a85af:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed","type":"dev.workitem.overdue.v1","subject":"snoozed","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed","uid":"8e4551ba-118c-4cb0-9608-79115e1a85af","title":"Do
        snoozed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed","shortID":"cf2f46be4a50cc8d7c7c6986"}}'
      format: Webhook
    payloadDigest: sha256:b2e535d70698f2c6b232f2f3a580aae704ade7fbf93f1a4553ca8cd756e305ee
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: snoozed
      uid: 8e4551ba-118c-4cb0-9608-79115e1a85af
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b089c666-c488-4096-b6fd-fefa13528dda
    name: snoozed-twice-overdue-1-5d5d6772
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
    uid: 6599e00d-7804-41c6-a78e-d27f60aae02f
  spec:
    idempotencyKey: work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:1:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"b089c666-c488-4096-b6fd-fefa13528dda","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"5d5d6772ccb5798b6f13e4ab"}}'
      format: Webhook
    payloadDigest: sha256:3348c9cc27af5dfaf39297a8880c9c4c803dac9faeb4d3a87e3f8c9d08209173
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:16Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b089c666-c488-4096-b6fd-fefa13528dda
    name: snoozed-twice-overdue-1-74816259
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
    uid: 624fc3f6-bda2-48b9-834d-eadda361bd75
  spec:
    idempotencyKey: work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:1:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-09T17:32:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"b089c666-c488-4096-b6fd-fefa13528dda","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:31:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"74816259bc0d6ad42ea0ef58"}}'
      format: Webhook
    payloadDigest: sha256:c3604c104b101d900b50bf11610bcac73a3ed469d5ce821672f14e71fa92289b
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:15Z"
    workItemRef:
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:16Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:16Z"
    firstAttemptTime: "2027-01-09T17:32:15Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:15Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:15Z"
    sentTime: "2027-01-09T17:32:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b089c666-c488-4096-b6fd-fefa13528dda
    name: snoozed-twice-overdue-2-6430da2f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
    uid: 24f2ae32-54e7-4420-9444-040d20ce3256
  spec:
    idempotencyKey: work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:2:accepting
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:2:accepting","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-09T17:32:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"b089c666-c488-4096-b6fd-fefa13528dda","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:32:19Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"6430da2f44b5e804da3fdb33"}}'
      format: Webhook
    payloadDigest: sha256:e785fe26b9d77ed1178e4d966f146dfcc60a03320e8acedda637913a8e930080
    providerName: accepting
    transition: Overdue
    transitionTime: "2027-01-09T17:32:19Z"
    workItemRef:
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:19Z"
    firstAttemptTime: "2027-01-09T17:32:19Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:19Z"
    sentTime: "2027-01-09T17:32:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:32:19Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: b089c666-c488-4096-b6fd-fefa13528dda
    name: snoozed-twice-overdue-2-aa9de74d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
    uid: 73132f0f-94fb-426b-a232-ac06de32f42c
  spec:
    idempotencyKey: work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:b089c666-c488-4096-b6fd-fefa13528dda:status:Overdue:2:plain","source":"/namespaces/released/workitems/snoozed-twice","type":"dev.workitem.overdue.v1","subject":"snoozed-twice","time":"2027-01-09T17:32:19Z","datacontenttype":"application/json","data":{"namespace":"released","name":"snoozed-twice","uid":"b089c666-c488-4096-b6fd-fefa13528dda","title":"Do
        snoozed-twice","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:32:19Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do snoozed-twice","shortID":"aa9de74d88dad33042856b02"}}'
      format: Webhook
    payloadDigest: sha256:16352ef59b120d7f1c8792995abf3c5eaa037a894246c32b9a3de17aed8688ec
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:32:19Z"
    workItemRef:
      name: snoozed-twice
      uid: b089c666-c488-4096-b6fd-fefa13528dda
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:32:19Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:32:19Z"
    firstAttemptTime: "2027-01-09T17:32:19Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    lastAttempt:
      finishTime: "2027-01-09T17:32:19Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:32:19Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:32:19Z"
    sentTime: "2027-01-09T17:32:19Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: be716843-4f0e-4e47-97a1-91b742ec464d
    name: started-completed-20270112t0800-reminder-604800-1799740800-1-ab0cbe2a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-completed-20270112t0800
      uid: be716843-4f0e-4e47-97a1-91b742ec464d
    uid: 5768e4e8-2983-43c4-8940-f094f690f0b9
  spec:
    idempotencyKey: work-item:be716843-4f0e-4e47-97a1-91b742ec464d:status:Reminder-604800-1799740800:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:be716843-4f0e-4e47-97a1-91b742ec464d:status:Reminder-604800-1799740800:1:plain","source":"/namespaces/released/workitems/started-completed-20270112t0800","type":"dev.workitem.reminder.v1","subject":"started-completed-20270112t0800","time":"2027-01-09T17:33:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-completed-20270112t0800","uid":"be716843-4f0e-4e47-97a1-91b742ec464d","title":"Review
        started","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-12T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        12 January 2027, 08:00 UTC: Review started (completed)","entry":"completed","shortID":"ab0cbe2aa6d0636a46b418ca"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:5707f256b0e2b1fc6eeab83e6ae8ff8696942b29880dea0c03fc742823b19c71
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: started-completed-20270112t0800
      uid: be716843-4f0e-4e47-97a1-91b742ec464d
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:21Z"
    firstAttemptTime: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:21Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:21Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:21Z"
    sentTime: "2027-01-09T17:33:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: adc1fcd7-de2b-46f5-97de-e5c5834f8517
    name: started-deleted-20270112t0800-reminder-604800-1799740800-1-aca25a8a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-deleted-20270112t0800
      uid: adc1fcd7-de2b-46f5-97de-e5c5834f8517
    uid: 2178dfb8-c56a-435f-951b-85824ea88b7b
  spec:
    idempotencyKey: work-item:adc1fcd7-de2b-46f5-97de-e5c5834f8517:status:Reminder-604800-1799740800:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:adc1fcd7-de2b-46f5-97de-e5c5834f8517:status:Reminder-604800-1799740800:1:plain","source":"/namespaces/released/workitems/started-deleted-20270112t0800","type":"dev.workitem.reminder.v1","subject":"started-deleted-20270112t0800","time":"2027-01-09T17:33:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-deleted-20270112t0800","uid":"adc1fcd7-de2b-46f5-97de-e5c5834f8517","title":"Review
        started","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-12T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        12 January 2027, 08:00 UTC: Review started (deleted)","entry":"deleted","shortID":"aca25a8a9e89fb218e819122"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:64191c04866ee985c8f7c4b8a41c7493132f7e96638eea2a3974cf4605435afb
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: started-deleted-20270112t0800
      uid: adc1fcd7-de2b-46f5-97de-e5c5834f8517
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:21Z"
    firstAttemptTime: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:21Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:21Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:21Z"
    sentTime: "2027-01-09T17:33:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:21Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3612a7ad-f3e8-47c2-890a-a7f54292fb25
    name: started-open-20270112t0800-reminder-604800-1799740800-1-4b74f04e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: started-open-20270112t0800
      uid: 3612a7ad-f3e8-47c2-890a-a7f54292fb25
    uid: bc91282b-007d-49eb-bbc1-782df1ff57ef
  spec:
    idempotencyKey: work-item:3612a7ad-f3e8-47c2-890a-a7f54292fb25:status:Reminder-604800-1799740800:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3612a7ad-f3e8-47c2-890a-a7f54292fb25:status:Reminder-604800-1799740800:1:plain","source":"/namespaces/released/workitems/started-open-20270112t0800","type":"dev.workitem.reminder.v1","subject":"started-open-20270112t0800","time":"2027-01-09T17:33:21Z","datacontenttype":"application/json","data":{"namespace":"released","name":"started-open-20270112t0800","uid":"3612a7ad-f3e8-47c2-890a-a7f54292fb25","title":"Review
        started","description":"","assignee":"ada","priority":"Normal","dueTime":"2027-01-12T08:00:00Z","transition":"Reminder","occurrence":1,"escalationLevel":0,"headline":"Due
        12 January 2027, 08:00 UTC: Review started (open)","entry":"open","shortID":"4b74f04eade21b21463a68ba"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:a5e14fe82ee64212f5e71eee159986369e86726b48d37ead2ca019140873d5a8
    providerName: plain
    transition: Reminder
    transitionTime: "2027-01-09T17:33:21Z"
    workItemRef:
      name: started-open-20270112t0800
      uid: 3612a7ad-f3e8-47c2-890a-a7f54292fb25
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:21Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:21Z"
    firstAttemptTime: "2027-01-09T17:33:21Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:21Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:21Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:21Z"
    sentTime: "2027-01-09T17:33:21Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    name: tracked-acknowledged-acknowledged-1-1-dfc83f05
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    uid: 6740d485-7d60-443f-a734-f9c9a0d07e8c
  spec:
    idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Acknowledged-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Acknowledged by admin until 10 January 2027, 17:33 UTC: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledged
        by admin until 10 January 2027, 17:33 UTC: tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1799515923,"format":"{date_long}, {time}","fallback":"Saturday,
        9 January 2027, 17:32 UTC"},{"type":"text","text":"\nWork item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2027-01-09T17:32:03Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2027-01-09T17:32:03Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796130000.000002/#ops@1796130000.000002
    payloadDigest: sha256:9e9ef3ee0fc2571840ff7d65a90453b04f1efcd888ee7505430e502c396b998d
    providerName: editing
    transition: Acknowledged
    transitionTime: "2027-01-09T17:33:07Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:07Z"
    firstAttemptTime: "2027-01-09T17:33:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2027-01-09T17:33:07Z"
    sentTime: "2027-01-09T17:33:07Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    name: tracked-acknowledged-acknowledged-1-1-e15d4808
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    uid: 369c5587-9273-4f83-bef3-33b07e6308b5
  spec:
    idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Acknowledged-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Acknowledged by admin until 10 January 2027,
        17:33 UTC: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
      replyTo: 2@843d3524
    payloadDigest: sha256:96135a7ea6c2a7536afcdfcdf85d0d2ed57ce353d822d4f847c0e110c7cf38fd
    providerName: tickets
    transition: Acknowledged
    transitionTime: "2027-01-09T17:33:07Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:07Z"
    firstAttemptTime: "2027-01-09T17:33:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 2 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@843d3524
    retryStartTime: "2027-01-09T17:33:07Z"
    sentTime: "2027-01-09T17:33:07Z"
    ticketIdentity: b281bc2c.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: tracked-acknowledged-cleared-deletion-5224a3447cf3-1-95daf767
    namespace: released
    uid: e6b14378-93f0-45d1-adbf-f21e1ad37fd6
  spec:
    idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Cleared-deletion-5224a3447cf3:1:tickets
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:ticket:1:tickets","item":{"namespace":"","name":"","uid":"","title":"tracked-acknowledged","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:3dbde4f97001f5aa238dac8fea0d5197ad2e20683b087837529e732f3bf23dab
    providerName: tickets
    transition: Cleared
    workItemRef:
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:02Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 2@843d3524
    ticketIdentity: b281bc2c.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    name: tracked-acknowledged-overdue-1-0f61cbce
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    uid: 4776b4e6-ad50-478f-ae6a-8194391ee1d4
  spec:
    idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-acknowledged"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:300512fac4e158029a728cbb3f678527e5720beb1cfc64edbcbb5c368c74aa6f
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-09T17:33:02Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:02Z"
      message: the receiver returned HTTP 201 and created the ticket 2
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:02Z"
    firstAttemptTime: "2027-01-09T17:33:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:02Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:02Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:02Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 2
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:02Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 2@843d3524
    retryStartTime: "2027-01-09T17:33:02Z"
    sentTime: "2027-01-09T17:33:02Z"
    ticketIdentity: b281bc2c.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:02Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    name: tracked-acknowledged-overdue-1-c0071315
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
    uid: a17d0545-6059-452f-b8b5-be63b21135d9
  spec:
    idempotencyKey: work-item:4a52cc1a-feb6-4e8c-91d3-941afeb26053:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-acknowledged","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-acknowledged","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1799515923,"format":"{date_long}, {time}","fallback":"Saturday,
        9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority: Normal\nWork
        item: released/tracked-acknowledged"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-acknowledged -n released --due 2027-01-09T17:32:03Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-acknowledged -n released --due 2027-01-09T17:32:03Z
        --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-acknowledged -n released --due 2027-01-09T17:32:03Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-acknowledged'
      format: Slack
    payloadDigest: sha256:e8535ab8c63d6a9b88a8712940032b6921c902ab739b588c4dee5d6514d6e1db
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-09T17:33:02Z"
    workItemRef:
      name: tracked-acknowledged
      uid: 4a52cc1a-feb6-4e8c-91d3-941afeb26053
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:02Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:02Z"
    firstAttemptTime: "2027-01-09T17:33:02Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:02Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:02Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:02Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:02Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796130000.000002/#ops@1796130000.000002
    retryStartTime: "2027-01-09T17:33:02Z"
    sentTime: "2027-01-09T17:33:02Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    name: tracked-closing-cleared-1-1-623754a3
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    uid: d9b13f6f-3463-410a-a1fd-5080230e85a9
  spec:
    idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-closing"}'
      contentType: application/json
      format: Ticket
      replyTo: 5@843d3524
    payloadDigest: sha256:468e8ad9de729300947c430a7cdb2a9fb5492f971de8d8285a793c49fe2c3f7c
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-09T17:33:10Z"
    workItemRef:
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    name: tracked-closing-cleared-1-1-e665462f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    uid: 2ba0d304-ccbe-4215-9b1d-a58e0a5f84c8
  spec:
    idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515925,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-closing"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796151600.000005/#ops@1796151600.000005
    payloadDigest: sha256:96f9a2586af1fd2bc8f5728d7991a7d1d8bea87b1006c98be7a344635c61d708
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-09T17:33:10Z"
    workItemRef:
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: tracked-closing-cleared-deletion-de5ab38c0b97-1-3c1405dd
    namespace: released
    uid: dfe9675a-b107-401d-b496-e6d91baa8e23
  spec:
    idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Cleared-deletion-de5ab38c0b97:1:tickets
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:ticket:1:tickets","item":{"namespace":"","name":"","uid":"","title":"tracked-closing","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:6cb44c52a548245c7a3165fe9625d21c321f06d7240240f2825560c43bc32276
    providerName: tickets
    transition: Cleared
    workItemRef:
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:05Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 5@843d3524
    ticketIdentity: 7f861bce.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    name: tracked-closing-overdue-1-579977e8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    uid: 1706d5f2-70cd-4a59-b652-8b0b01607d0a
  spec:
    idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-closing","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-closing","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515925,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-closing"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-closing -n released --due 2027-01-09T17:32:05Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-closing -n released --due 2027-01-09T17:32:05Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-closing -n released --due 2027-01-09T17:32:05Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-closing'
      format: Slack
    payloadDigest: sha256:902bd17bd9474ad115ac52ffccf39e7970ea19a63b44dcf80d97533e289dbdee
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-09T17:33:05Z"
    workItemRef:
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:05Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:05Z"
    firstAttemptTime: "2027-01-09T17:33:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:05Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:05Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796151600.000005/#ops@1796151600.000005
    retryStartTime: "2027-01-09T17:33:05Z"
    sentTime: "2027-01-09T17:33:05Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:05Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    name: tracked-closing-overdue-1-eb988465
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
    uid: 9c0ddb73-7f5f-439e-8c20-22db3bc120bf
  spec:
    idempotencyKey: work-item:d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-closing"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:2ea2ef9c2c3073e15106976cd4c6248e653b3998f3bc16e9db954f6d659b4c55
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-09T17:33:05Z"
    workItemRef:
      name: tracked-closing
      uid: d082f6b1-6f8b-4da5-b71b-d5fb1d72fd84
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:05Z"
      message: the receiver returned HTTP 201 and created the ticket 5
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:05Z"
    firstAttemptTime: "2027-01-09T17:33:05Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:05Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:05Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 5
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:05Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 5@843d3524
    retryStartTime: "2027-01-09T17:33:05Z"
    sentTime: "2027-01-09T17:33:05Z"
    ticketIdentity: 7f861bce.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ed5ccec0-311b-407e-b138-872359533692
    name: tracked-completed-cleared-1-1-36da14dc
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
    uid: 1c7699a5-f32f-4c49-9fc9-0e9ae0d70af6
  spec:
    idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-completed"}'
      contentType: application/json
      format: Ticket
      replyTo: 3@843d3524
    payloadDigest: sha256:18d9176a03f68b0ed772fe2ba2e559f568554cc1994647920965f19ac46f2e6d
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-09T17:33:07Z"
    workItemRef:
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:07Z"
    firstAttemptTime: "2027-01-09T17:33:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 3 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@843d3524
    retryStartTime: "2027-01-09T17:33:07Z"
    sentTime: "2027-01-09T17:33:07Z"
    ticketIdentity: 8c9a013a.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ed5ccec0-311b-407e-b138-872359533692
    name: tracked-completed-cleared-1-1-71f63f92
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
    uid: af9747a0-a2d7-43a4-94dd-3cc13cd0c2d6
  spec:
    idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515924,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nCompleted
        by: admin\nWork item: released/tracked-completed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796137200.000003/#ops@1796137200.000003
    payloadDigest: sha256:fc84cb60c9653a5a892f2e266e083eec1d0ffd09a7262d5be72a492baf6b3909
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-09T17:33:07Z"
    workItemRef:
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:08Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:08Z"
    firstAttemptTime: "2027-01-09T17:33:08Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:08Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:08Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:08Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:08Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2027-01-09T17:33:08Z"
    sentTime: "2027-01-09T17:33:08Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ed5ccec0-311b-407e-b138-872359533692
    name: tracked-completed-overdue-1-0db8d18b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
    uid: 04a93df4-fbe0-46db-883b-af94a4a6680c
  spec:
    idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-completed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:0b0469d575a97f1be4c8431d9339a72aa13415fc893505fc9e4cbb9706f60b63
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-09T17:33:03Z"
    workItemRef:
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:03Z"
      message: the receiver returned HTTP 201 and created the ticket 3
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:03Z"
    firstAttemptTime: "2027-01-09T17:33:03Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:03Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:03Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:03Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 3
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:03Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 3@843d3524
    retryStartTime: "2027-01-09T17:33:03Z"
    sentTime: "2027-01-09T17:33:03Z"
    ticketIdentity: 8c9a013a.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:03Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ed5ccec0-311b-407e-b138-872359533692
    name: tracked-completed-overdue-1-97fe9a6f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
    uid: def2b664-6781-4e4d-85ae-98704dbc3b83
  spec:
    idempotencyKey: work-item:ed5ccec0-311b-407e-b138-872359533692:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-completed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-completed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515924,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-completed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-completed -n released --due 2027-01-09T17:32:04Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-completed -n released --due 2027-01-09T17:32:04Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-completed -n released --due 2027-01-09T17:32:04Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-completed'
      format: Slack
    payloadDigest: sha256:ca07ed67d225df6c5db689341d60492a7a1398556dea033d5fbbdeb3de5171ce
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-09T17:33:03Z"
    workItemRef:
      name: tracked-completed
      uid: ed5ccec0-311b-407e-b138-872359533692
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:03Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:03Z"
    firstAttemptTime: "2027-01-09T17:33:03Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:03Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:03Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:03Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:03Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796137200.000003/#ops@1796137200.000003
    retryStartTime: "2027-01-09T17:33:03Z"
    sentTime: "2027-01-09T17:33:03Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:06Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: tracked-deleted-cleared-deletion-9a465c94e7e9-1-416c6556
    namespace: released
    uid: b6af05c5-069b-4a57-a4b0-b2126da9a8bd
  spec:
    idempotencyKey: work-item:f6eae7a3-c8d8-4cb0-afe4-7ad534f6b12a:status:Cleared-deletion-9a465c94e7e9:1:tickets
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:f6eae7a3-c8d8-4cb0-afe4-7ad534f6b12a:ticket:1:tickets","item":{"namespace":"","name":"","uid":"","title":"tracked-deleted","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:bfb7e3afd642698995b9b2875d57837ab55bc5b34ea4fed3143fe368f858fcd1
    providerName: tickets
    transition: Cleared
    workItemRef:
      name: tracked-deleted
      uid: f6eae7a3-c8d8-4cb0-afe4-7ad534f6b12a
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:11Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:11Z"
    guarantee: AtLeastOnce
    nextAttemptTime: "2027-01-09T17:34:22Z"
    observedGeneration: 1
    phase: Pending
    receipt: 6@843d3524
    ticketIdentity: 478c4ffb.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: tracked-held-cleared-deletion-82b009d908b1-1-c53f7800
    namespace: released
    uid: 5878a262-9bce-458d-853a-d2ffb5dc7cbf
  spec:
    idempotencyKey: work-item:381c9beb-b617-455b-ad4e-c5d7b4e649dd:status:Cleared-deletion-82b009d908b1:1:tickets
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:381c9beb-b617-455b-ad4e-c5d7b4e649dd:ticket:1:tickets","item":{"namespace":"","name":"","uid":"","title":"tracked-held","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:86a2718be73d3f803b953b2aa4416a621d41594c15019e3e693038be12f8bb36
    providerName: tickets
    transition: Cleared
    workItemRef:
      name: tracked-held
      uid: 381c9beb-b617-455b-ad4e-c5d7b4e649dd
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: a request may have created the ticket, but its ID is not known
      observedGeneration: 1
      reason: AttemptRunning
      status: "True"
      type: TicketUnconfirmed
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 381c9beb-b617-455b-ad4e-c5d7b4e649dd
    name: tracked-held-overdue-1-827d7733
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-held
      uid: 381c9beb-b617-455b-ad4e-c5d7b4e649dd
    uid: 0aff4cc3-9cd5-40f0-abd3-750855d8ff99
  spec:
    idempotencyKey: work-item:381c9beb-b617-455b-ad4e-c5d7b4e649dd:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-held"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:096ac236bcbe891ba6b7eb9da91f3e5d13c05627ca8245453694e171e1be6eb6
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-09T17:33:10Z"
    workItemRef:
      name: tracked-held
      uid: 381c9beb-b617-455b-ad4e-c5d7b4e649dd
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-827d7733`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: 'no response was received: EOF; close the ticket if it exists, and
        run `kubectl workitem -n released outbox replay tracked-held-overdue-1-827d7733`'
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-09T17:33:10Z"
    firstAttemptTime: "2027-01-09T17:33:10Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:10Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2027-01-09T17:33:10Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:10Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      message: 'no response was received: EOF'
      number: 1
      outcome: Ambiguous
      reason: ConnectionLost
      startTime: "2027-01-09T17:33:10Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2027-01-09T17:33:10Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: tracked-open-cleared-deletion-3bf0e3e654dc-1-1f301a66
    namespace: released
    uid: ff2098e9-ddf5-4ce4-8850-bd018e9ce81a
  spec:
    idempotencyKey: work-item:13209a2f-e602-400a-8b9a-8601fd7c571f:status:Cleared-deletion-3bf0e3e654dc:1:tickets
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:13209a2f-e602-400a-8b9a-8601fd7c571f:ticket:1:tickets","item":{"namespace":"","name":"","uid":"","title":"tracked-open","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:6894562f835e0b86ee8da0d81e8da6f5441fac4cfd3e849310a88b4166c8b72e
    providerName: tickets
    transition: Cleared
    workItemRef:
      name: tracked-open
      uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
    receipt: 1@843d3524
    ticketIdentity: fe675fe7.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
    name: tracked-open-overdue-1-7ca26720
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
    uid: bf8d60b1-ba29-4de9-8a91-87d90b34e53f
  spec:
    idempotencyKey: work-item:13209a2f-e602-400a-8b9a-8601fd7c571f:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-open","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-open","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515922,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-open"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-open -n released --due 2027-01-09T17:32:02Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-open -n released --due 2027-01-09T17:32:02Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-open -n released --due 2027-01-09T17:32:02Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-open'
      format: Slack
    payloadDigest: sha256:96c067e209388fd9636f6ecfd0a7ead44d399303164f60c30a5794adbd457702
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-09T17:33:01Z"
    workItemRef:
      name: tracked-open
      uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:01Z"
    firstAttemptTime: "2027-01-09T17:33:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:01Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:01Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796122800.000001/#ops@1796122800.000001
    retryStartTime: "2027-01-09T17:33:01Z"
    sentTime: "2027-01-09T17:33:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
    name: tracked-open-overdue-1-9aa33525
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-open
      uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
    uid: 76f6a2e7-da99-4aaa-9bd5-df7b88d5d8d9
  spec:
    idempotencyKey: work-item:13209a2f-e602-400a-8b9a-8601fd7c571f:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-open"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:5b222d7933c04b4d3a85fa6722745df4a9ab843241f37571e8ac57c345af7710
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-09T17:33:01Z"
    workItemRef:
      name: tracked-open
      uid: 13209a2f-e602-400a-8b9a-8601fd7c571f
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: the receiver returned HTTP 201 and created the ticket 1
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:01Z"
    firstAttemptTime: "2027-01-09T17:33:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:01Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 1
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:01Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 1@843d3524
    retryStartTime: "2027-01-09T17:33:01Z"
    sentTime: "2027-01-09T17:33:01Z"
    ticketIdentity: fe675fe7.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: tracked-pending-cleared-deletion-397f0078dbf9-1-c90f67fc
    namespace: released
    uid: 559e9f3f-7d6f-414c-b54d-c967155efe22
  spec:
    idempotencyKey: work-item:7e5894ad-d438-4714-8acd-36855339f479:status:Cleared-deletion-397f0078dbf9:1:tickets
    occurrence: 1
    payload:
      body: '{"ticket":"work-item:7e5894ad-d438-4714-8acd-36855339f479:ticket:1:tickets","item":{"namespace":"","name":"","uid":"","title":"tracked-pending","description":"","assignee":"","priority":"Normal","dueTime":"","transition":"","occurrence":0,"escalationLevel":0}}'
      format: Ticket
    payloadDigest: sha256:490de1cb07101e9336486c452f41e1f888efbc39589c6cd28cb14cc67bb7238b
    providerName: tickets
    transition: Cleared
    workItemRef:
      name: tracked-pending
      uid: 7e5894ad-d438-4714-8acd-36855339f479
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: 'dormant: resolves its ticket if the WorkItem is deleted; no action
        is needed'
      observedGeneration: 1
      reason: AwaitingDeletion
      status: Unknown
      type: Delivered
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7e5894ad-d438-4714-8acd-36855339f479
    name: tracked-pending-overdue-1-27a8b944
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: 7e5894ad-d438-4714-8acd-36855339f479
    uid: 3d7d9ab6-9232-4d1d-994c-8fb6e9d22a67
  spec:
    idempotencyKey: work-item:7e5894ad-d438-4714-8acd-36855339f479:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-pending"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:63c5db02c1a2febe8069bff95bd2927cb9734c4c2647d29abcf976e95b90b6de
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-09T17:33:10Z"
    workItemRef:
      name: tracked-pending
      uid: 7e5894ad-d438-4714-8acd-36855339f479
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider tickets is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:10Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7e5894ad-d438-4714-8acd-36855339f479
    name: tracked-pending-overdue-1-ca17bfff
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-pending
      uid: 7e5894ad-d438-4714-8acd-36855339f479
    uid: 33d4eae8-3a52-42e8-9b81-f6ad264d097a
  spec:
    idempotencyKey: work-item:7e5894ad-d438-4714-8acd-36855339f479:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-pending","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-pending","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515931,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-pending"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-pending -n released --due 2027-01-09T17:32:11Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-pending -n released --due 2027-01-09T17:32:11Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-pending -n released --due 2027-01-09T17:32:11Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-pending'
      format: Slack
    payloadDigest: sha256:f2f90546edb58d669b2c4dc7ecece9d671610caf8feb3f42f1f507a3d9601b05
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-09T17:33:10Z"
    workItemRef:
      name: tracked-pending
      uid: 7e5894ad-d438-4714-8acd-36855339f479
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:33:10Z"
      message: the NotificationProvider editing is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:33:10Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    name: tracked-renewed-cleared-1-1-36de78c1
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    uid: 7dc23f26-f434-47bd-b5cb-4e6d21192288
  spec:
    idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Cleared-1:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Completed: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Completed:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nNext due:
        Sunday, 9 January 2028, 17:32 UTC\nCompleted by: admin\nWork item: released/tracked-renewed"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
      replyTo: C0OPS/1796144400.000004/#ops@1796144400.000004
    payloadDigest: sha256:702c15387da5bc2b8ea2110ebeb405fbca08477b8e2849dca904810c89924e8f
    providerName: editing
    transition: Cleared
    transitionTime: "2027-01-09T17:33:07Z"
    workItemRef:
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:09Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:09Z"
    firstAttemptTime: "2027-01-09T17:33:09Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:09Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:09Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:09Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:09Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2027-01-09T17:33:09Z"
    sentTime: "2027-01-09T17:33:09Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:07Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    name: tracked-renewed-cleared-1-1-778edd8f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    uid: b64f900d-4677-4ede-965d-e737087c686d
  spec:
    idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Cleared-1:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"closed","title":"Completed: tracked-renewed"}'
      contentType: application/json
      format: Ticket
      replyTo: 4@843d3524
    payloadDigest: sha256:c4c9ea01f5555694fe3e5a73933da01586d21e3a6ec4acd49b902c2916d88b2a
    providerName: tickets
    transition: Cleared
    transitionTime: "2027-01-09T17:33:07Z"
    workItemRef:
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:07Z"
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:07Z"
    firstAttemptTime: "2027-01-09T17:33:07Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:07Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200 and updated the ticket 4 without a comment
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:07Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@843d3524
    retryStartTime: "2027-01-09T17:33:07Z"
    sentTime: "2027-01-09T17:33:07Z"
    ticketIdentity: 75992a5a.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    name: tracked-renewed-overdue-1-29dfc4fb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    uid: 0ef49092-634c-44c0-859e-387fe16bd559
  spec:
    idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Overdue:1:tickets
    occurrence: 1
    payload:
      body: '{"state":"open","title":"Overdue: tracked-renewed"}'
      contentType: application/json
      format: Ticket
    payloadDigest: sha256:7e9e8c376b8ec2e4391a0a1f0cfc5a1de202e65a4408dfe2f2d32bcf41d90fa9
    providerName: tickets
    transition: Overdue
    transitionTime: "2027-01-09T17:33:04Z"
    workItemRef:
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:04Z"
      message: the receiver returned HTTP 201 and created the ticket 4
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:04Z"
    firstAttemptTime: "2027-01-09T17:33:04Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:04Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 201
      message: the receiver returned HTTP 201 and created the ticket 4
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:04Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: 4@843d3524
    retryStartTime: "2027-01-09T17:33:04Z"
    sentTime: "2027-01-09T17:33:04Z"
    ticketIdentity: 75992a5a.
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:04Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    name: tracked-renewed-overdue-1-92e70808
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
    uid: fcd4550e-d6cd-45ca-82ba-f6a06d12a84c
  spec:
    idempotencyKey: work-item:ab30feef-9861-4656-94a8-7a614e02d6d6:status:Overdue:1:editing
    occurrence: 1
    payload:
      body: '{"text":"Overdue: tracked-renewed","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        tracked-renewed","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799515925,"format":"{date_long},
        {time}","fallback":"Saturday, 9 January 2027, 17:32 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/tracked-renewed"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack tracked-renewed -n released --due 2027-01-09T17:32:05Z --for
        24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze tracked-renewed -n released --due 2027-01-09T17:32:05Z --for
        2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete tracked-renewed -n released --due 2027-01-09T17:32:05Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: tracked-renewed'
      format: Slack
    payloadDigest: sha256:27eb009165bbec4e9246c50bca000ff801031df384a209c7707f40da4073a665
    providerName: editing
    transition: Overdue
    transitionTime: "2027-01-09T17:33:04Z"
    workItemRef:
      name: tracked-renewed
      uid: ab30feef-9861-4656-94a8-7a614e02d6d6
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:04Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:04Z"
    firstAttemptTime: "2027-01-09T17:33:04Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:04Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:04Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:04Z"
    observedCorrectionTime: "2027-01-09T17:33:01Z"
    observedGeneration: 1
    phase: Sent
    receipt: C0OPS/1796144400.000004/#ops@1796144400.000004
    retryStartTime: "2027-01-09T17:33:04Z"
    sentTime: "2027-01-09T17:33:04Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
    name: undone-escalated-1-1-5aa7667e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: undone
      uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
    uid: 7b770f60-4c8c-4f08-80bd-84fd3e19a9a0
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/undone","type":"dev.workitem.escalated.v1","subject":"undone","time":"2027-01-09T17:33:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"undone","uid":"e7e4de82-6bea-4d92-84f7-3e6b75909db8","title":"Do
        undone","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:32:01Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, overdue: Do undone","shortID":"5aa7667e94483c3117e563a3"}}'
      format: Webhook
    payloadDigest: sha256:0d03c87c14642e3b9f97f9ccf7502028c450229825c751b1bd1e3882c5282b66
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-09T17:33:00Z"
    workItemRef:
      name: undone
      uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:00Z"
    firstAttemptTime: "2027-01-09T17:33:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:00Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:00Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:00Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:00Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:00Z"
    sentTime: "2027-01-09T17:33:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:00Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
    name: undone-overdue-1-8803d6ff
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: undone
      uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
    uid: 422621de-5cb4-4151-80fe-12d055a4eac5
  spec:
    idempotencyKey: work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Overdue:1:plain","source":"/namespaces/released/workitems/undone","type":"dev.workitem.overdue.v1","subject":"undone","time":"2027-01-09T17:33:00Z","datacontenttype":"application/json","data":{"namespace":"released","name":"undone","uid":"e7e4de82-6bea-4d92-84f7-3e6b75909db8","title":"Do
        undone","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:32:01Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do undone","shortID":"8803d6ff1f11015e0025a1eb"}}'
      format: Webhook
    payloadDigest: sha256:1cb599cba65015df508ccaf86daac1677c331b87a83575b88916d24d9910f38d
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:33:00Z"
    workItemRef:
      name: undone
      uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:00Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:00Z"
    firstAttemptTime: "2027-01-09T17:33:00Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:00Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:00Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:00Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:00Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:00Z"
    sentTime: "2027-01-09T17:33:00Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:33:01Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
    name: undone-overdue-2-49051bf4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: undone
      uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
    uid: d93321e4-e647-4c46-bc7a-a64684dedde4
  spec:
    idempotencyKey: work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Overdue:2:plain
    occurrence: 2
    payload:
      body: '{"specversion":"1.0","id":"work-item:e7e4de82-6bea-4d92-84f7-3e6b75909db8:status:Overdue:2:plain","source":"/namespaces/released/workitems/undone","type":"dev.workitem.overdue.v1","subject":"undone","time":"2027-01-09T17:33:01Z","datacontenttype":"application/json","data":{"namespace":"released","name":"undone","uid":"e7e4de82-6bea-4d92-84f7-3e6b75909db8","title":"Do
        undone","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:32:01Z","transition":"Overdue","occurrence":2,"escalationLevel":0,"headline":"Overdue:
        Do undone","shortID":"49051bf404b85c7a10d3fed5"}}'
      format: Webhook
    payloadDigest: sha256:689118ba66351e0e87d365a119f0b980c45603b984d67100252501d0b14328a2
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-09T17:33:01Z"
    workItemRef:
      name: undone
      uid: e7e4de82-6bea-4d92-84f7-3e6b75909db8
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:01Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-09T17:33:01Z"
    firstAttemptTime: "2027-01-09T17:33:01Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:33:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:01Z"
    lastAttempt:
      finishTime: "2027-01-09T17:33:01Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-09T17:33:01Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-09T17:33:01Z"
    sentTime: "2027-01-09T17:33:01Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 079ae6af-1005-4341-ab78-4155651a71ca
    name: waits-for-failing-overdue-1-a4bd4352
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-failing
      uid: 079ae6af-1005-4341-ab78-4155651a71ca
    uid: 16733c6d-0274-4ade-944f-50dc85623aeb
  spec:
    idempotencyKey: work-item:079ae6af-1005-4341-ab78-4155651a71ca:status:Overdue:1:failing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:079ae6af-1005-4341-ab78-4155651a71ca:status:Overdue:1:failing","source":"/namespaces/released/workitems/waits-for-failing","type":"dev.workitem.overdue.v1","subject":"waits-for-failing","time":"2027-01-09T17:34:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-failing","uid":"079ae6af-1005-4341-ab78-4155651a71ca","title":"Do
        waits-for-failing","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-failing","shortID":"a4bd43521e0a4a1d503f97e4"}}'
      format: Webhook
    payloadDigest: sha256:24cfd43570e995529306311a3cc8a9f62fc202e55f904401d0343c0cd7a3c826
    providerName: failing
    transition: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    workItemRef:
      name: waits-for-failing
      uid: 079ae6af-1005-4341-ab78-4155651a71ca
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the receiver returned HTTP 500
      observedGeneration: 1
      reason: ServerError
      status: "True"
      type: Reconciling
    firstAttemptTime: "2027-01-09T17:34:15Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-09T17:34:15Z"
    - finishTime: "2027-01-09T17:34:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 2
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-09T17:34:21Z"
    - finishTime: "2027-01-09T17:34:27Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-09T17:34:27Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:27Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 3
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-09T17:34:27Z"
    nextAttemptTime: "2027-01-09T17:34:33Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:34:15Z"
    serverErrorsSince: "2027-01-09T17:34:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 47708b4c-c35a-4e11-8579-97b789b222c1
    name: waits-for-gone-overdue-1-2e6e8cbb
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone
      uid: 47708b4c-c35a-4e11-8579-97b789b222c1
    uid: 0ffadef0-80b3-4d87-a472-d279f6ac1d12
  spec:
    idempotencyKey: work-item:47708b4c-c35a-4e11-8579-97b789b222c1:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:47708b4c-c35a-4e11-8579-97b789b222c1:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone","type":"dev.workitem.overdue.v1","subject":"waits-for-gone","time":"2027-01-09T17:34:16Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone","uid":"47708b4c-c35a-4e11-8579-97b789b222c1","title":"Do
        waits-for-gone","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:17Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone","shortID":"2e6e8cbb8feb870bb271c776"}}'
      format: Webhook
    payloadDigest: sha256:aa6531ca36d188d97ef6f543606cf158c5fdb13a5cf5b67a6c6728504754f3b0
    providerName: gone
    transition: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    workItemRef:
      name: waits-for-gone
      uid: 47708b4c-c35a-4e11-8579-97b789b222c1
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 410
      observedGeneration: 1
      reason: EndpointGone
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:16Z"
    firstAttemptTime: "2027-01-09T17:34:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2027-01-09T17:34:16Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 410
      message: the receiver returned HTTP 410
      number: 1
      outcome: Rejected
      reason: EndpointGone
      startTime: "2027-01-09T17:34:16Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:34:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6a6169c0-70f3-4a72-abcd-c2241cb18b2f
    name: waits-for-gone-too-overdue-1-29684559
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-gone-too
      uid: 6a6169c0-70f3-4a72-abcd-c2241cb18b2f
    uid: c7e31e15-9368-43b1-9042-e41e44da652e
  spec:
    idempotencyKey: work-item:6a6169c0-70f3-4a72-abcd-c2241cb18b2f:status:Overdue:1:gone
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6a6169c0-70f3-4a72-abcd-c2241cb18b2f:status:Overdue:1:gone","source":"/namespaces/released/workitems/waits-for-gone-too","type":"dev.workitem.overdue.v1","subject":"waits-for-gone-too","time":"2027-01-09T17:34:17Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-gone-too","uid":"6a6169c0-70f3-4a72-abcd-c2241cb18b2f","title":"Do
        waits-for-gone-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:18Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-gone-too","shortID":"29684559b340d77a05aa40f2"}}'
      format: Webhook
    payloadDigest: sha256:0e652775884c6e6c1cfea8598d7158a2ee5e4ebff50f55a5c585283433124d11
    providerName: gone
    transition: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    workItemRef:
      name: waits-for-gone-too
      uid: 6a6169c0-70f3-4a72-abcd-c2241cb18b2f
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: 'the NotificationProvider gone is not Ready: EndpointGone'
      observedGeneration: 1
      reason: ProviderNotReady
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:17Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 49428b62-3f4e-41e5-8a18-39edf07f95d7
    name: waits-for-holding-overdue-1-71d09a2a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-holding
      uid: 49428b62-3f4e-41e5-8a18-39edf07f95d7
    uid: 520b6433-d429-4cec-8b77-669ce7309390
  spec:
    idempotencyKey: work-item:49428b62-3f4e-41e5-8a18-39edf07f95d7:status:Overdue:1:holding
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:49428b62-3f4e-41e5-8a18-39edf07f95d7:status:Overdue:1:holding","source":"/namespaces/released/workitems/waits-for-holding","type":"dev.workitem.overdue.v1","subject":"waits-for-holding","time":"2027-01-09T17:34:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-holding","uid":"49428b62-3f4e-41e5-8a18-39edf07f95d7","title":"Do
        waits-for-holding","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-holding","shortID":"71d09a2aa6a8fd59e14c6c39"}}'
      format: Webhook
    payloadDigest: sha256:56fe1e04df3df104868e3c60572acee174a1d689c6134942e063862c6b5597bc
    providerName: holding
    transition: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    workItemRef:
      name: waits-for-holding
      uid: 49428b62-3f4e-41e5-8a18-39edf07f95d7
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-71d09a2a`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-71d09a2a
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the receiver returned HTTP 500; to send the notification again, run
        `kubectl workitem -n released outbox replay waits-for-holding-overdue-1-71d09a2a`;
        if it has arrived, run `kubectl workitem -n released outbox resolve waits-for-holding-overdue-1-71d09a2a
        --mark sent --reason "confirmed at the receiver"`
      observedGeneration: 1
      reason: AmbiguousOutcome
      status: "True"
      type: Stalled
    finishedTime: "2027-01-09T17:34:15Z"
    firstAttemptTime: "2027-01-09T17:34:15Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-09T17:34:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 500
      message: the receiver returned HTTP 500
      number: 1
      outcome: Ambiguous
      reason: ServerError
      startTime: "2027-01-09T17:34:15Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Held
    retryStartTime: "2027-01-09T17:34:15Z"
    serverErrorsSince: "2027-01-09T17:34:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 063b17ad-9905-470c-8ee7-6d1df201748d
    name: waits-for-limited-overdue-1-08a0b4d4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-limited
      uid: 063b17ad-9905-470c-8ee7-6d1df201748d
    uid: c00cb9bf-f684-45b0-8203-80da51605371
  spec:
    idempotencyKey: work-item:063b17ad-9905-470c-8ee7-6d1df201748d:status:Overdue:1:limited
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:063b17ad-9905-470c-8ee7-6d1df201748d:status:Overdue:1:limited","source":"/namespaces/released/workitems/waits-for-limited","type":"dev.workitem.overdue.v1","subject":"waits-for-limited","time":"2027-01-09T17:34:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-limited","uid":"063b17ad-9905-470c-8ee7-6d1df201748d","title":"Do
        waits-for-limited","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-limited","shortID":"08a0b4d4d55b5a1325b30798"}}'
      format: Webhook
    payloadDigest: sha256:6fb55f82b932b5e07529ab82a8923792febd0e5f2c35906d172d31f1db94e26a
    providerName: limited
    transition: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    workItemRef:
      name: waits-for-limited
      uid: 063b17ad-9905-470c-8ee7-6d1df201748d
  status:
    attempts: 3
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: the receiver returned HTTP 429
      observedGeneration: 1
      reason: RateLimited
      status: "True"
      type: Reconciling
    firstAttemptTime: "2027-01-09T17:34:15Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 1
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-09T17:34:15Z"
    - finishTime: "2027-01-09T17:34:21Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 2
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-09T17:34:21Z"
    - finishTime: "2027-01-09T17:34:27Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-09T17:34:27Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:27Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 429
      message: the receiver returned HTTP 429
      number: 3
      outcome: Rejected
      reason: RateLimited
      startTime: "2027-01-09T17:34:27Z"
    nextAttemptTime: "2027-01-09T17:34:33Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:34:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 96b68a3f-846f-4d85-a196-3a266ae9624b
    name: waits-for-not-found-overdue-1-0c8185f5
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found
      uid: 96b68a3f-846f-4d85-a196-3a266ae9624b
    uid: 63332b59-8b53-435c-a2ba-4edb5eebab51
  spec:
    idempotencyKey: work-item:96b68a3f-846f-4d85-a196-3a266ae9624b:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:96b68a3f-846f-4d85-a196-3a266ae9624b:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found","time":"2027-01-09T17:34:16Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found","uid":"96b68a3f-846f-4d85-a196-3a266ae9624b","title":"Do
        waits-for-not-found","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:17Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found","shortID":"0c8185f567a9a0e49be24948"}}'
      format: Webhook
    payloadDigest: sha256:35c50043c0aa90b9cd007d0dacf0b871ce7fc76d384d85b1ea98234eae5e10fb
    providerName: not-found
    transition: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    workItemRef:
      name: waits-for-not-found
      uid: 96b68a3f-846f-4d85-a196-3a266ae9624b
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2027-01-09T17:34:28Z"
    firstAttemptTime: "2027-01-09T17:34:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-09T17:34:16Z"
    - finishTime: "2027-01-09T17:34:28Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-09T17:34:28Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:28Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 2
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-09T17:34:28Z"
    nextAttemptTime: "2027-01-09T17:34:34Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:34:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c174a4c7-a605-4a8d-9ad9-03761b1a9730
    name: waits-for-not-found-too-overdue-1-33b23eb8
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-not-found-too
      uid: c174a4c7-a605-4a8d-9ad9-03761b1a9730
    uid: 60dde8ed-6dea-4d85-9cf9-6dc5dd34c2ed
  spec:
    idempotencyKey: work-item:c174a4c7-a605-4a8d-9ad9-03761b1a9730:status:Overdue:1:not-found
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c174a4c7-a605-4a8d-9ad9-03761b1a9730:status:Overdue:1:not-found","source":"/namespaces/released/workitems/waits-for-not-found-too","type":"dev.workitem.overdue.v1","subject":"waits-for-not-found-too","time":"2027-01-09T17:34:17Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-not-found-too","uid":"c174a4c7-a605-4a8d-9ad9-03761b1a9730","title":"Do
        waits-for-not-found-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:18Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-not-found-too","shortID":"33b23eb85d20ff1e30666e41"}}'
      format: Webhook
    payloadDigest: sha256:9f6d7657786189471543b31d70a6425966939078038e9d1a1c435f9a289f4281
    providerName: not-found
    transition: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    workItemRef:
      name: waits-for-not-found-too
      uid: c174a4c7-a605-4a8d-9ad9-03761b1a9730
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the receiver returned HTTP 404
      observedGeneration: 1
      reason: EndpointNotFound
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:22Z"
    firstAttemptTime: "2027-01-09T17:34:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:22Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-09T17:34:22Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:22Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 404
      message: the receiver returned HTTP 404
      number: 1
      outcome: Rejected
      reason: EndpointNotFound
      startTime: "2027-01-09T17:34:22Z"
    nextAttemptTime: "2027-01-09T17:34:28Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:34:22Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3a524590-1942-40aa-859e-96390f819bc4
    name: waits-for-refusing-overdue-1-c555863d
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-refusing
      uid: 3a524590-1942-40aa-859e-96390f819bc4
    uid: ffba25f9-461f-4b67-b0bd-a0a9385d86fe
  spec:
    idempotencyKey: work-item:3a524590-1942-40aa-859e-96390f819bc4:status:Overdue:1:refusing
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3a524590-1942-40aa-859e-96390f819bc4:status:Overdue:1:refusing","source":"/namespaces/released/workitems/waits-for-refusing","type":"dev.workitem.overdue.v1","subject":"waits-for-refusing","time":"2027-01-09T17:34:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-refusing","uid":"3a524590-1942-40aa-859e-96390f819bc4","title":"Do
        waits-for-refusing","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-refusing","shortID":"c555863d7abc897b2a231f66"}}'
      format: Webhook
    payloadDigest: sha256:a3546ee8d2099e2bddbe6bfd81aa453d04a909e6e7398c96f9b08b275b80260f
    providerName: refusing
    transition: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    workItemRef:
      name: waits-for-refusing
      uid: 3a524590-1942-40aa-859e-96390f819bc4
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:15Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-c555863d`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the providers
        in spec.notify are then notified, and escalation starts again'
      observedGeneration: 1
      reason: Refused
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:20Z"
      message: 'the receiver returned HTTP 400; a replay sends the same 653 bytes,
        so fix the receiver before you run `kubectl workitem -n released outbox replay
        waits-for-refusing-overdue-1-c555863d`. To send a new message instead, run
        `kubectl workitem -n released snooze waits-for-refusing --for 1m`: the providers
        in spec.notify are then notified, and escalation starts again'
      observedGeneration: 1
      reason: Refused
      status: "True"
      type: Stalled
    finishedTime: "2027-01-09T17:34:20Z"
    firstAttemptTime: "2027-01-09T17:34:15Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:34:15Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:15Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 400
      message: the receiver returned HTTP 400
      number: 1
      outcome: Rejected
      reason: Refused
      startTime: "2027-01-09T17:34:15Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: DeadLettered
    retryStartTime: "2027-01-09T17:34:15Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:15Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c2b822a9-2285-462f-8ce3-5a0efc156126
    name: waits-for-silent-overdue-1-f17419b2
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent
      uid: c2b822a9-2285-462f-8ce3-5a0efc156126
    uid: 74c90728-9563-4b9a-ad1c-0f21bcb47783
  spec:
    idempotencyKey: work-item:c2b822a9-2285-462f-8ce3-5a0efc156126:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c2b822a9-2285-462f-8ce3-5a0efc156126:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent","type":"dev.workitem.overdue.v1","subject":"waits-for-silent","time":"2027-01-09T17:34:15Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent","uid":"c2b822a9-2285-462f-8ce3-5a0efc156126","title":"Do
        waits-for-silent","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent","shortID":"f17419b26cc9141850a71047"}}'
      format: Webhook
    payloadDigest: sha256:6aba1b3a341fa0a7f8b24f863ced0e09926eeba2cb7fe370f3d45aacb39d38b4
    providerName: silent
    transition: Overdue
    transitionTime: "2027-01-09T17:34:15Z"
    workItemRef:
      name: waits-for-silent
      uid: c2b822a9-2285-462f-8ce3-5a0efc156126
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c74fb5af-ec97-47ea-a7e1-f0efade44cc3
    name: waits-for-silent-too-overdue-1-cfff6325
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-silent-too
      uid: c74fb5af-ec97-47ea-a7e1-f0efade44cc3
    uid: d4d172c8-ca5c-4e5b-abe5-7c012a740546
  spec:
    idempotencyKey: work-item:c74fb5af-ec97-47ea-a7e1-f0efade44cc3:status:Overdue:1:silent
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c74fb5af-ec97-47ea-a7e1-f0efade44cc3:status:Overdue:1:silent","source":"/namespaces/released/workitems/waits-for-silent-too","type":"dev.workitem.overdue.v1","subject":"waits-for-silent-too","time":"2027-01-09T17:34:17Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-silent-too","uid":"c74fb5af-ec97-47ea-a7e1-f0efade44cc3","title":"Do
        waits-for-silent-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:18Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-silent-too","shortID":"cfff63254575d8f29a7cf15c"}}'
      format: Webhook
    payloadDigest: sha256:1055c835f4c238db2cd61fd2e423c5a5a9218f6db9e5ce6f498f96f567c2bd00
    providerName: silent
    transition: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    workItemRef:
      name: waits-for-silent-too
      uid: c74fb5af-ec97-47ea-a7e1-f0efade44cc3
  status:
    observedGeneration: -1
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c4570997-64d3-44be-9db5-da37386f8193
    name: waits-for-suspended-overdue-1-4a827c9a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended
      uid: c4570997-64d3-44be-9db5-da37386f8193
    uid: 0436b705-90a4-4cad-9228-5853fb73bb7b
  spec:
    idempotencyKey: work-item:c4570997-64d3-44be-9db5-da37386f8193:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:c4570997-64d3-44be-9db5-da37386f8193:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended","time":"2027-01-09T17:34:16Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended","uid":"c4570997-64d3-44be-9db5-da37386f8193","title":"Do
        waits-for-suspended","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:17Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended","shortID":"4a827c9a86719309c35ab230"}}'
      format: Webhook
    payloadDigest: sha256:727befd731fc7df26b99da668b96d3ca84a3860c7eacd757aca86e60d762e604
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    workItemRef:
      name: waits-for-suspended
      uid: c4570997-64d3-44be-9db5-da37386f8193
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:16Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:17Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 2437b606-d127-49c1-84ed-28838ff0f308
    name: waits-for-suspended-too-overdue-1-3f26fc40
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-suspended-too
      uid: 2437b606-d127-49c1-84ed-28838ff0f308
    uid: f9d47d52-f8b1-45ee-95e2-69c91fcdea85
  spec:
    idempotencyKey: work-item:2437b606-d127-49c1-84ed-28838ff0f308:status:Overdue:1:suspended
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:2437b606-d127-49c1-84ed-28838ff0f308:status:Overdue:1:suspended","source":"/namespaces/released/workitems/waits-for-suspended-too","type":"dev.workitem.overdue.v1","subject":"waits-for-suspended-too","time":"2027-01-09T17:34:17Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-suspended-too","uid":"2437b606-d127-49c1-84ed-28838ff0f308","title":"Do
        waits-for-suspended-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:18Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-suspended-too","shortID":"3f26fc404705c29aff67ac04"}}'
      format: Webhook
    payloadDigest: sha256:41ab919eecc634dc02c6636788d55849207d434e26d7c61eab95ff6df9adfbd3
    providerName: suspended
    transition: Overdue
    transitionTime: "2027-01-09T17:34:17Z"
    workItemRef:
      name: waits-for-suspended-too
      uid: 2437b606-d127-49c1-84ed-28838ff0f308
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:17Z"
      message: the NotificationProvider suspended is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:17Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 002a12a7-98ec-4e56-9c03-13066c0190e1
    name: waits-for-unauthorized-overdue-1-aae0b4ec
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized
      uid: 002a12a7-98ec-4e56-9c03-13066c0190e1
    uid: 1f28db7e-eef4-470e-b7c3-60127292ece0
  spec:
    idempotencyKey: work-item:002a12a7-98ec-4e56-9c03-13066c0190e1:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:002a12a7-98ec-4e56-9c03-13066c0190e1:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized","time":"2027-01-09T17:34:16Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized","uid":"002a12a7-98ec-4e56-9c03-13066c0190e1","title":"Do
        waits-for-unauthorized","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:16Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized","shortID":"aae0b4ec77fb981c8a1abdd9"}}'
      format: Webhook
    payloadDigest: sha256:4ef2fd24e756136297689441a5559b84ab86539014f0eeb1a11c3157bd956d22
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    workItemRef:
      name: waits-for-unauthorized
      uid: 002a12a7-98ec-4e56-9c03-13066c0190e1
  status:
    attempts: 2
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSeconds: 12
    excusedSince: "2027-01-09T17:34:28Z"
    firstAttemptTime: "2027-01-09T17:34:16Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:16Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-09T17:34:16Z"
    - finishTime: "2027-01-09T17:34:28Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-09T17:34:28Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:28Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 2
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-09T17:34:28Z"
    nextAttemptTime: "2027-01-09T17:34:34Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:34:16Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-09T17:34:16Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 13985e24-4310-42df-a1fd-2413c8ac9427
    name: waits-for-unauthorized-too-overdue-1-d7e61e5e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: waits-for-unauthorized-too
      uid: 13985e24-4310-42df-a1fd-2413c8ac9427
    uid: 685bbb43-d4d4-4687-932a-0fa8eca45340
  spec:
    idempotencyKey: work-item:13985e24-4310-42df-a1fd-2413c8ac9427:status:Overdue:1:unauthorized
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:13985e24-4310-42df-a1fd-2413c8ac9427:status:Overdue:1:unauthorized","source":"/namespaces/released/workitems/waits-for-unauthorized-too","type":"dev.workitem.overdue.v1","subject":"waits-for-unauthorized-too","time":"2027-01-09T17:34:16Z","datacontenttype":"application/json","data":{"namespace":"released","name":"waits-for-unauthorized-too","uid":"13985e24-4310-42df-a1fd-2413c8ac9427","title":"Do
        waits-for-unauthorized-too","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-09T17:33:17Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do waits-for-unauthorized-too","shortID":"d7e61e5e0047bbd0c3b25014"}}'
      format: Webhook
    payloadDigest: sha256:3450972dcdc0ed3c4f5b13e90c8c5dac75b38ec1c18b33d65269e9afa878545c
    providerName: unauthorized
    transition: Overdue
    transitionTime: "2027-01-09T17:34:16Z"
    workItemRef:
      name: waits-for-unauthorized-too
      uid: 13985e24-4310-42df-a1fd-2413c8ac9427
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-09T17:34:16Z"
      message: the receiver returned HTTP 403
      observedGeneration: 1
      reason: Forbidden
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-09T17:34:22Z"
    firstAttemptTime: "2027-01-09T17:34:22Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-09T17:34:22Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-09T17:34:22Z"
    lastAttempt:
      finishTime: "2027-01-09T17:34:22Z"
      holder: vm_b73477fd-25f8-45bc-a5ae-fa59d76553f5
      httpStatus: 403
      message: the receiver returned HTTP 403
      number: 1
      outcome: Rejected
      reason: Forbidden
      startTime: "2027-01-09T17:34:22Z"
    nextAttemptTime: "2027-01-09T17:34:28Z"
    observedCorrectionTime: "2027-01-09T17:30:46Z"
    observedGeneration: 1
    phase: Pending
    retryStartTime: "2027-01-09T17:34:22Z"
