- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
    name: ahead-escalated-1-1-6206995a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: ahead
      uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
    uid: d8e37a29-69df-4670-b094-1e7b07ac8cf4
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:7644b65f-3f21-4152-818b-0f2facc4ef32:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7644b65f-3f21-4152-818b-0f2facc4ef32:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/ahead","type":"dev.workitem.escalated.v1","subject":"ahead","time":"2027-01-05T04:13:32Z","datacontenttype":"application/json","data":{"namespace":"released","name":"ahead","uid":"7644b65f-3f21-4152-818b-0f2facc4ef32","title":"Do
        ahead","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:33Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, 59 minutes overdue: Do ahead"}}'
      format: Webhook
    payloadDigest: sha256:172786431048b287037f18fbfa56fd447996e72e0db67b5eaca3febbb94f6f1f
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-05T04:13:32Z"
    workItemRef:
      name: ahead
      uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:32Z"
    firstAttemptTime: "2027-01-05T04:13:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:32Z"
    sentTime: "2027-01-05T04:13:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
    name: ahead-overdue-1-144f25e4
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: ahead
      uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
    uid: 2f739cae-1657-4afd-b5f1-51ade35713a9
  spec:
    idempotencyKey: work-item:7644b65f-3f21-4152-818b-0f2facc4ef32:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:7644b65f-3f21-4152-818b-0f2facc4ef32:status:Overdue:1:plain","source":"/namespaces/released/workitems/ahead","type":"dev.workitem.overdue.v1","subject":"ahead","time":"2027-01-05T04:13:32Z","datacontenttype":"application/json","data":{"namespace":"released","name":"ahead","uid":"7644b65f-3f21-4152-818b-0f2facc4ef32","title":"Do
        ahead","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:33Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"59
        minutes overdue: Do ahead"}}'
      format: Webhook
    payloadDigest: sha256:2c48e5c4a2239977a0aec63d4a2ab20e527aa22a8ccf3d454578bcba864987ad
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-05T04:13:32Z"
    workItemRef:
      name: ahead
      uid: 7644b65f-3f21-4152-818b-0f2facc4ef32
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:32Z"
    firstAttemptTime: "2027-01-05T04:13:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:32Z"
    sentTime: "2027-01-05T04:13:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c736d20d-7496-49b4-aba0-3e8749575679
    name: handover-overdue-1-9762f775
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: handover
      uid: c736d20d-7496-49b4-aba0-3e8749575679
    uid: dd42b5e9-f00a-4680-8239-af54380ba037
  spec:
    idempotencyKey: work-item:c736d20d-7496-49b4-aba0-3e8749575679:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do handover","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do handover","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799122353,"format":"{date_long},
        {time}","fallback":"Tuesday, 5 January 2027, 04:12 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/handover"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack handover -n released --due 2027-01-05T04:12:33Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze handover -n released --due 2027-01-05T04:12:33Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete handover -n released --due 2027-01-05T04:12:33Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Overdue: Do handover'
      format: Slack
    payloadDigest: sha256:f5d8121aca0cc95cf50f959092016cec3510aff7f1486ca15e8379bd8126f36d
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-05T04:13:32Z"
    workItemRef:
      name: handover
      uid: c736d20d-7496-49b4-aba0-3e8749575679
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: 'the receiver returned HTTP 200: ok'
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:34Z"
    firstAttemptTime: "2027-01-05T04:13:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: 'the receiver returned HTTP 200: ok'
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:34Z"
    sentTime: "2027-01-05T04:13:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: c736d20d-7496-49b4-aba0-3e8749575679
    name: handover-repeated-1-1-418478d9
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: handover
      uid: c736d20d-7496-49b4-aba0-3e8749575679
    uid: e763bc54-5dbf-4e2d-a4f4-ccdc23cd7cee
  spec:
    idempotencyKey: work-item:c736d20d-7496-49b4-aba0-3e8749575679:status:Repeated-1:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Assigned to bob, overdue: Do handover","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Assigned
        to bob, overdue: Do handover","style":{"bold":true}},{"type":"text","text":"\nDue:
        "},{"type":"date","timestamp":1799122353,"format":"{date_long}, {time}","fallback":"Tuesday,
        5 January 2027, 04:12 UTC"},{"type":"text","text":"\nAssignee: bob\nPriority:
        Normal\nWork item: released/handover"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Acknowledge:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem ack handover -n released --due 2027-01-05T04:12:33Z --for 24h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Snooze:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze handover -n released --due 2027-01-05T04:12:33Z --for 2h"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Mark
        as done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete handover -n released --due 2027-01-05T04:12:33Z"}]}]}]}'
      contentType: application/json; charset=utf-8
      entry:
        headline: 'Assigned to bob, overdue: Do handover'
      format: Slack
    payloadDigest: sha256:39c109abd3515a1d0fdcb9a8bcbcc32f034b8d71f4a1b55dc9e27a4176b72cc3
    providerName: grouping
    transition: Repeated
    transitionTime: "2027-01-05T04:13:34Z"
    workItemRef:
      name: handover
      uid: c736d20d-7496-49b4-aba0-3e8749575679
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: 'the notification no longer applies: the WorkItem was rescheduled or
        acknowledged'
      observedGeneration: 1
      reason: Lapsed
      status: "False"
      type: Delivered
    finishedTime: "2027-01-05T04:13:34Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Superseded
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 70088c8d-e799-4acf-852a-651413ed1dab
    name: inserted-escalated-1-1-059c4b34
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: inserted
      uid: 70088c8d-e799-4acf-852a-651413ed1dab
    uid: fa301206-f85c-439f-9004-8fab81a4b227
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/inserted","type":"dev.workitem.escalated.v1","subject":"inserted","time":"2027-01-05T04:13:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"inserted","uid":"70088c8d-e799-4acf-852a-651413ed1dab","title":"Do
        inserted","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:32Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, 59 minutes overdue: Do inserted"}}'
      format: Webhook
    payloadDigest: sha256:f44042d1a2602185bdf61dcc27d208b215e9e27ac3526cb2f2f7f31ef1951e37
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-05T04:13:31Z"
    workItemRef:
      name: inserted
      uid: 70088c8d-e799-4acf-852a-651413ed1dab
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:31Z"
    firstAttemptTime: "2027-01-05T04:13:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:31Z"
    sentTime: "2027-01-05T04:13:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 70088c8d-e799-4acf-852a-651413ed1dab
    name: inserted-escalated-1-1-3a1e8901
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: inserted
      uid: 70088c8d-e799-4acf-852a-651413ed1dab
    uid: 979d2386-edb8-4428-ac19-d0ef5f21bd6e
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Escalated-1:1:accepting
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Escalated-1:1:accepting","source":"/namespaces/released/workitems/inserted","type":"dev.workitem.escalated.v1","subject":"inserted","time":"2027-01-05T04:13:32Z","datacontenttype":"application/json","data":{"namespace":"released","name":"inserted","uid":"70088c8d-e799-4acf-852a-651413ed1dab","title":"Do
        inserted","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:32Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, 60 minutes overdue: Do inserted"}}'
      format: Webhook
    payloadDigest: sha256:d93eba04c4b6cb4ee0f85657033c215670b7c05b86b03762f9089ccdc9d582d3
    providerName: accepting
    transition: Escalated
    transitionTime: "2027-01-05T04:13:32Z"
    workItemRef:
      name: inserted
      uid: 70088c8d-e799-4acf-852a-651413ed1dab
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:32Z"
    firstAttemptTime: "2027-01-05T04:13:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:32Z"
    sentTime: "2027-01-05T04:13:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 70088c8d-e799-4acf-852a-651413ed1dab
    name: inserted-overdue-1-c7092fad
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: inserted
      uid: 70088c8d-e799-4acf-852a-651413ed1dab
    uid: 977e83ba-d845-49a1-a53d-bac14c9c3ce9
  spec:
    idempotencyKey: work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:70088c8d-e799-4acf-852a-651413ed1dab:status:Overdue:1:plain","source":"/namespaces/released/workitems/inserted","type":"dev.workitem.overdue.v1","subject":"inserted","time":"2027-01-05T04:13:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"inserted","uid":"70088c8d-e799-4acf-852a-651413ed1dab","title":"Do
        inserted","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:32Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"59
        minutes overdue: Do inserted"}}'
      format: Webhook
    payloadDigest: sha256:78fd7e2bcbbdc29003b5bca9a847c8669673b41f3ce136ffa2e0cfc0c9445595
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-05T04:13:31Z"
    workItemRef:
      name: inserted
      uid: 70088c8d-e799-4acf-852a-651413ed1dab
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:31Z"
    firstAttemptTime: "2027-01-05T04:13:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:31Z"
    sentTime: "2027-01-05T04:13:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ca1c30de-b995-4e74-876a-c9d0a209b679
    name: moved-cleared-1-1-b7d80f86
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: moved
      uid: ca1c30de-b995-4e74-876a-c9d0a209b679
    uid: c97e9469-9f65-41ba-9138-289c5646844d
  spec:
    idempotencyKey: work-item:ca1c30de-b995-4e74-876a-c9d0a209b679:status:Cleared-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:ca1c30de-b995-4e74-876a-c9d0a209b679:status:Reminder-86400-1799158415:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:cad8f15669458232e3378ba292809b87ef98325b7f9f9379817b0d35af3c3fbd
    providerName: pager
    transition: Cleared
    transitionTime: "2027-01-05T04:13:34Z"
    workItemRef:
      name: moved
      uid: ca1c30de-b995-4e74-876a-c9d0a209b679
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:35Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:35Z"
    firstAttemptTime: "2027-01-05T04:13:34Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-05T04:13:35Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:35Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-05T04:13:34Z"
    sentTime: "2027-01-05T04:13:35Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ca1c30de-b995-4e74-876a-c9d0a209b679
    name: moved-reminder-86400-1799158415-1-2a874f9f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: moved
      uid: ca1c30de-b995-4e74-876a-c9d0a209b679
    uid: 9ff60399-1b07-4fe5-b3b0-9d24c52003ef
  spec:
    idempotencyKey: work-item:ca1c30de-b995-4e74-876a-c9d0a209b679:status:Reminder-86400-1799158415:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:ca1c30de-b995-4e74-876a-c9d0a209b679:status:Reminder-86400-1799158415:1:pager","payload":{"summary":"Due
        5 January 2027, 14:13 UTC: Do moved","source":"released/moved","severity":"warning","timestamp":"2027-01-05T04:13:34Z","group":"released","class":"Reminder","custom_details":{"Acknowledge":"kubectl
        workitem ack moved -n released --due 2027-01-05T14:13:35Z --for 24h","Due":"Tuesday,
        5 January 2027, 14:13 UTC","Mark as done":"kubectl workitem complete moved
        -n released --due 2027-01-05T14:13:35Z","Priority":"Normal","Work item":"released/moved"}},"client":"WorkItem
        operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:484a5f25b70022e54d351e4a35e1aa0fff9f9eef1ac691edbbdd3c1b59de11a5
    providerName: pager
    transition: Reminder
    transitionTime: "2027-01-05T04:13:34Z"
    workItemRef:
      name: moved
      uid: ca1c30de-b995-4e74-876a-c9d0a209b679
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:34Z"
    firstAttemptTime: "2027-01-05T04:13:34Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-05T04:13:34Z"
    sentTime: "2027-01-05T04:13:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
    name: postponed-escalated-1-1-89bd0f89
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: postponed
      uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
    uid: d1e84004-f2b4-440e-99a8-42f9e9cfe7a7
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:ddd6f537-bd2b-4315-97a2-6f05567637bf:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ddd6f537-bd2b-4315-97a2-6f05567637bf:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/postponed","type":"dev.workitem.escalated.v1","subject":"postponed","time":"2027-01-05T04:13:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"postponed","uid":"ddd6f537-bd2b-4315-97a2-6f05567637bf","title":"Do
        postponed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:32Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, 59 minutes overdue: Do postponed"}}'
      format: Webhook
    payloadDigest: sha256:c485f9a362570b4a94f5415507782b43ac31d128ecd266064392497c06a2bdb2
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-05T04:13:31Z"
    workItemRef:
      name: postponed
      uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:32Z"
    firstAttemptTime: "2027-01-05T04:13:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:31Z"
    sentTime: "2027-01-05T04:13:32Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
    name: postponed-overdue-1-8436291c
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: postponed
      uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
    uid: 7663543b-adf5-4650-af33-fc6a4db984a8
  spec:
    idempotencyKey: work-item:ddd6f537-bd2b-4315-97a2-6f05567637bf:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:ddd6f537-bd2b-4315-97a2-6f05567637bf:status:Overdue:1:plain","source":"/namespaces/released/workitems/postponed","type":"dev.workitem.overdue.v1","subject":"postponed","time":"2027-01-05T04:13:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"postponed","uid":"ddd6f537-bd2b-4315-97a2-6f05567637bf","title":"Do
        postponed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:32Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"59
        minutes overdue: Do postponed"}}'
      format: Webhook
    payloadDigest: sha256:f76c6fc0d2d594a97ae7f7eda5a1822c653d5edb9ffe56730285df5ae1b99b83
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-05T04:13:31Z"
    workItemRef:
      name: postponed
      uid: ddd6f537-bd2b-4315-97a2-6f05567637bf
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:31Z"
    firstAttemptTime: "2027-01-05T04:13:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:31Z"
    sentTime: "2027-01-05T04:13:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    name: released-acknowledged-1-1-bf8720a6
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    uid: 8708a29b-b192-421b-9519-bd2714e5ac00
  spec:
    idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Acknowledged-1:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"acknowledge","dedup_key":"work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
      replyTo: 0dd9bc7568e2c142
    payloadDigest: sha256:4b6abbf3a987b8bd791e944085f0699a9662690be2875dafe3ea9577424e969b
    providerName: pager
    transition: Acknowledged
    transitionTime: "2027-01-05T04:13:34Z"
    workItemRef:
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:34Z"
    firstAttemptTime: "2027-01-05T04:13:34Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-05T04:13:34Z"
    sentTime: "2027-01-05T04:13:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/deletion-resolve: "true"
    name: released-cleared-deletion-1732092e79c9-1-85b89ba5
    namespace: released
    uid: 64225e4e-219b-460f-a146-13d814ad3967
  spec:
    idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Cleared-deletion-1732092e79c9:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"resolve","dedup_key":"work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Overdue:1:pager"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:7d6ff1a16c82d445431ccf95671c23de28b0eb7987c9203c29b5f450281c332d
    providerName: pager
    transition: Cleared
    workItemRef:
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:33Z"
      message: 'dormant: resolves the incident work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Overdue:1:pager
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
    creationTimestamp: "2027-01-05T04:13:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    name: released-escalated-1-1-8513896f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    uid: 09ec61c3-6e72-47f6-a188-66fc9b3ba7a7
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/released","type":"dev.workitem.escalated.v1","subject":"released","time":"2027-01-05T04:13:33Z","datacontenttype":"application/json","data":{"namespace":"released","name":"released","uid":"6ce290d2-ba62-4cf3-bc4e-e369770fb85e","title":"Do
        released","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T04:12:33Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, overdue: Do released"}}'
      format: Webhook
    payloadDigest: sha256:e5c2ab0244c5eae34972c1974328ebabddc0c78191ba61d94399c0043f490a28
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-05T04:13:33Z"
    workItemRef:
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:33Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:33Z"
    firstAttemptTime: "2027-01-05T04:13:33Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:33Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:33Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:33Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:33Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:33Z"
    sentTime: "2027-01-05T04:13:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    name: released-overdue-1-1732092e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    uid: eb0e8b70-b11c-47e4-a293-748bb6406f26
  spec:
    idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Overdue:1:pager
    occurrence: 1
    payload:
      body: '{"event_action":"trigger","dedup_key":"work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Overdue:1:pager","payload":{"summary":"Overdue:
        Do released","source":"released/released","severity":"warning","timestamp":"2027-01-05T04:13:33Z","group":"released","class":"Overdue","custom_details":{"Acknowledge":"kubectl
        workitem ack released -n released --due 2027-01-05T04:12:33Z --for 24h","Due":"Tuesday,
        5 January 2027, 04:12 UTC","Mark as done":"kubectl workitem complete released
        -n released --due 2027-01-05T04:12:33Z","Priority":"Normal","Snooze":"kubectl
        workitem snooze released -n released --due 2027-01-05T04:12:33Z --for 2h","Work
        item":"released/released"}},"client":"WorkItem operator"}'
      contentType: application/json
      format: PagerDuty
    payloadDigest: sha256:d1d9572c773101215a1316ddf0de17555f30b13c4dde2e3584f2d03f7a1eb788
    providerName: pager
    transition: Overdue
    transitionTime: "2027-01-05T04:13:33Z"
    workItemRef:
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:33Z"
      message: the receiver returned HTTP 202
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:33Z"
    firstAttemptTime: "2027-01-05T04:13:33Z"
    guarantee: EffectivelyOnce
    history:
    - finishTime: "2027-01-05T04:13:33Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:33Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:33Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 202
      message: the receiver returned HTTP 202
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:33Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    receipt: 0dd9bc7568e2c142
    retryStartTime: "2027-01-05T04:13:33Z"
    sentTime: "2027-01-05T04:13:33Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:34Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    name: released-repeated-1-1-c2e80b4e
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
    uid: 4e2cbd73-2867-42a4-bce4-42b8ddb63c9e
  spec:
    idempotencyKey: work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Repeated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:6ce290d2-ba62-4cf3-bc4e-e369770fb85e:status:Repeated-1:1:plain","source":"/namespaces/released/workitems/released","type":"dev.workitem.repeated.v1","subject":"released","time":"2027-01-05T04:13:34Z","datacontenttype":"application/json","data":{"namespace":"released","name":"released","uid":"6ce290d2-ba62-4cf3-bc4e-e369770fb85e","title":"Do
        released","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T04:12:33Z","transition":"Repeated","occurrence":1,"escalationLevel":0,"headline":"Acknowledgement
        ended, overdue: Do released","cause":"AcknowledgementEnded"}}'
      contentType: application/cloudevents+json; charset=utf-8
      format: Webhook
    payloadDigest: sha256:ccc43c2097fac4e34098a07c6f3a33578eb6aae9f7c770cae1b0e3294bf6c0ff
    providerName: plain
    transition: Repeated
    transitionTime: "2027-01-05T04:13:34Z"
    workItemRef:
      name: released
      uid: 6ce290d2-ba62-4cf3-bc4e-e369770fb85e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:34Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:34Z"
    firstAttemptTime: "2027-01-05T04:13:34Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:34Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:34Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:34Z"
    sentTime: "2027-01-05T04:13:34Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
    name: removed-escalated-1-1-7eca5670
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: removed
      uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
    uid: 9bf68ef1-4cdf-42e8-bd5c-11c2821aa180
  spec:
    escalationLevel: 1
    idempotencyKey: work-item:3d1c45bf-74a5-4ba5-b464-7f59d770586b:status:Escalated-1:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3d1c45bf-74a5-4ba5-b464-7f59d770586b:status:Escalated-1:1:plain","source":"/namespaces/released/workitems/removed","type":"dev.workitem.escalated.v1","subject":"removed","time":"2027-01-05T04:13:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"removed","uid":"3d1c45bf-74a5-4ba5-b464-7f59d770586b","title":"Do
        removed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:31Z","transition":"Escalated","occurrence":1,"escalationLevel":1,"headline":"Escalation
        1, 60 minutes overdue: Do removed"}}'
      format: Webhook
    payloadDigest: sha256:cdaeeec0733221783d9a2cd100f38e27c48ef5b0b4c4bb5f9bbb2546578105fc
    providerName: plain
    transition: Escalated
    transitionTime: "2027-01-05T04:13:31Z"
    workItemRef:
      name: removed
      uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:31Z"
    firstAttemptTime: "2027-01-05T04:13:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:31Z"
    sentTime: "2027-01-05T04:13:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:31Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
    name: removed-overdue-1-4571735a
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: removed
      uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
    uid: 6d086728-cfd2-4259-aa56-23c628b597b4
  spec:
    idempotencyKey: work-item:3d1c45bf-74a5-4ba5-b464-7f59d770586b:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:3d1c45bf-74a5-4ba5-b464-7f59d770586b:status:Overdue:1:plain","source":"/namespaces/released/workitems/removed","type":"dev.workitem.overdue.v1","subject":"removed","time":"2027-01-05T04:13:31Z","datacontenttype":"application/json","data":{"namespace":"released","name":"removed","uid":"3d1c45bf-74a5-4ba5-b464-7f59d770586b","title":"Do
        removed","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T03:13:31Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"60
        minutes overdue: Do removed"}}'
      format: Webhook
    payloadDigest: sha256:62f8ba09fb17f162e895158f254ed34c6591e8c6ec4af74de1f6d3141e5f165a
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-05T04:13:31Z"
    workItemRef:
      name: removed
      uid: 3d1c45bf-74a5-4ba5-b464-7f59d770586b
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:31Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:31Z"
    firstAttemptTime: "2027-01-05T04:13:31Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:31Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:31Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:31Z"
    sentTime: "2027-01-05T04:13:31Z"
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:13:32Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: f5f48830-5780-45e3-9737-69fe2480bc3e
    name: timer-overdue-1-77471920
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: timer
      uid: f5f48830-5780-45e3-9737-69fe2480bc3e
    uid: dffa8756-5428-46a7-a872-bae80fefed2d
  spec:
    idempotencyKey: work-item:f5f48830-5780-45e3-9737-69fe2480bc3e:status:Overdue:1:plain
    occurrence: 1
    payload:
      body: '{"specversion":"1.0","id":"work-item:f5f48830-5780-45e3-9737-69fe2480bc3e:status:Overdue:1:plain","source":"/namespaces/released/workitems/timer","type":"dev.workitem.overdue.v1","subject":"timer","time":"2027-01-05T04:13:32Z","datacontenttype":"application/json","data":{"namespace":"released","name":"timer","uid":"f5f48830-5780-45e3-9737-69fe2480bc3e","title":"Do
        timer","description":"","assignee":"","priority":"Normal","dueTime":"2027-01-05T04:13:32Z","transition":"Overdue","occurrence":1,"escalationLevel":0,"headline":"Overdue:
        Do timer"}}'
      format: Webhook
    payloadDigest: sha256:e54cecab8e49622572faca4c40d5edd5f8ff563097695417cc16afa3064a5e23
    providerName: plain
    transition: Overdue
    transitionTime: "2027-01-05T04:13:32Z"
    workItemRef:
      name: timer
      uid: f5f48830-5780-45e3-9737-69fe2480bc3e
  status:
    attempts: 1
    conditions:
    - lastTransitionTime: "2027-01-05T04:13:32Z"
      message: the receiver returned HTTP 200
      observedGeneration: 1
      reason: Sent
      status: "True"
      type: Delivered
    finishedTime: "2027-01-05T04:13:32Z"
    firstAttemptTime: "2027-01-05T04:13:32Z"
    guarantee: AtLeastOnce
    history:
    - finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    lastAttempt:
      finishTime: "2027-01-05T04:13:32Z"
      holder: vm_ed07ff5e-c1a2-4658-9f37-36b1c1d17a09
      httpStatus: 200
      message: the receiver returned HTTP 200
      number: 1
      outcome: Accepted
      reason: Accepted
      startTime: "2027-01-05T04:13:32Z"
    observedCorrectionTime: "2027-01-05T04:13:30Z"
    observedGeneration: 1
    phase: Sent
    retryStartTime: "2027-01-05T04:13:32Z"
    sentTime: "2027-01-05T04:13:32Z"
