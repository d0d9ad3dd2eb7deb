- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 1efc8e12-9155-4d2b-a499-caddb029d802
    name: grouping-0-overdue-1-6a93d54f
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-0
      uid: 1efc8e12-9155-4d2b-a499-caddb029d802
    uid: 3e7818d5-c702-4700-9603-a4711774191a
  spec:
    idempotencyKey: work-item:1efc8e12-9155-4d2b-a499-caddb029d802:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-0","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-0","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799122114,"format":"{date_long},
        {time}","fallback":"Tuesday, 5 January 2027, 04:08 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-0"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"It
        is done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-0 -n released"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Not
        now:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-0 -n released --for 2h"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
    payloadDigest: sha256:8eec21ef89168558d6b06a00fcd6622ae5be130079e96cb5434fe575f01232f2
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
    workItemRef:
      name: grouping-0
      uid: 1efc8e12-9155-4d2b-a499-caddb029d802
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-05T04:09:33Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: e86c9c90-774f-4c02-8090-1c8ea789fac0
    name: grouping-1-overdue-1-4810bd39
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-1
      uid: e86c9c90-774f-4c02-8090-1c8ea789fac0
    uid: 1a812871-627b-4e3c-bb5c-fd4a0ffa4013
  spec:
    idempotencyKey: work-item:e86c9c90-774f-4c02-8090-1c8ea789fac0:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-1","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-1","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799122114,"format":"{date_long},
        {time}","fallback":"Tuesday, 5 January 2027, 04:08 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-1"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"It
        is done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-1 -n released"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Not
        now:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-1 -n released --for 2h"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
    payloadDigest: sha256:8d4a250787854c772e7fb967fa1539db1abe282171d0eb315d2d8ac7fc90e01c
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
    workItemRef:
      name: grouping-1
      uid: e86c9c90-774f-4c02-8090-1c8ea789fac0
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-05T04:09:33Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 59830059-eac6-4647-b167-2e12f37822a3
    name: grouping-2-overdue-1-a4485b27
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-2
      uid: 59830059-eac6-4647-b167-2e12f37822a3
    uid: ea81efff-8c45-4abb-bf64-3ddb4ade3ad5
  spec:
    idempotencyKey: work-item:59830059-eac6-4647-b167-2e12f37822a3:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-2","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-2","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799122114,"format":"{date_long},
        {time}","fallback":"Tuesday, 5 January 2027, 04:08 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-2"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"It
        is done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-2 -n released"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Not
        now:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-2 -n released --for 2h"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
    payloadDigest: sha256:668be1c9abe30cece3c1add65fc2857b9e2c5cd764de70f2a2319ef28c09d487
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
    workItemRef:
      name: grouping-2
      uid: 59830059-eac6-4647-b167-2e12f37822a3
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-05T04:09:33Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 6d9d3f2f-d705-4bd1-964a-3472becf9674
    name: grouping-3-overdue-1-a02ed59b
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-3
      uid: 6d9d3f2f-d705-4bd1-964a-3472becf9674
    uid: 20841b43-0982-4f8c-9e56-bb2c720ff65d
  spec:
    idempotencyKey: work-item:6d9d3f2f-d705-4bd1-964a-3472becf9674:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-3","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-3","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799122114,"format":"{date_long},
        {time}","fallback":"Tuesday, 5 January 2027, 04:08 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-3"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"It
        is done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-3 -n released"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Not
        now:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-3 -n released --for 2h"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
    payloadDigest: sha256:0321c4807bb8495bb83d07c993d9bb771c333947d4235960eec6c6e493f907d5
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
    workItemRef:
      name: grouping-3
      uid: 6d9d3f2f-d705-4bd1-964a-3472becf9674
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-05T04:09:33Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
- apiVersion: workitem.dev/v1alpha1
  kind: NotificationOutbox
  metadata:
    creationTimestamp: "2027-01-05T04:09:33Z"
    generation: 1
    labels:
      velero.io/exclude-from-backup: "true"
      workitem.dev/workitem-uid: 7ee29ced-96f1-4851-9ff4-c94676d88360
    name: grouping-4-overdue-1-f7426a27
    namespace: released
    ownerReferences:
    - apiVersion: workitem.dev/v1alpha1
      controller: true
      kind: WorkItem
      name: grouping-4
      uid: 7ee29ced-96f1-4851-9ff4-c94676d88360
    uid: 94197270-36aa-403a-bde1-0114d1817437
  spec:
    idempotencyKey: work-item:7ee29ced-96f1-4851-9ff4-c94676d88360:status:Overdue:1:grouping
    occurrence: 1
    payload:
      body: '{"text":"Overdue: Do grouping-4","mrkdwn":false,"unfurl_links":false,"unfurl_media":false,"blocks":[{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"Overdue:
        Do grouping-4","style":{"bold":true}},{"type":"text","text":"\nDue: "},{"type":"date","timestamp":1799122114,"format":"{date_long},
        {time}","fallback":"Tuesday, 5 January 2027, 04:08 UTC"},{"type":"text","text":"\nPriority:
        Normal\nWork item: released/grouping-4"}]}]},{"type":"rich_text","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"It
        is done:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem complete grouping-4 -n released"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"Not
        now:"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"kubectl
        workitem snooze grouping-4 -n released --for 2h"}]}]}]}'
      contentType: application/json; charset=utf-8
      format: Slack
    payloadDigest: sha256:dd1567d56640aca5049d941ecdaa7a289e1c1ff4872589a5cdfd4df24c427c8d
    providerName: grouping
    transition: Overdue
    transitionTime: "2027-01-05T04:09:33Z"
    workItemRef:
      name: grouping-4
      uid: 7ee29ced-96f1-4851-9ff4-c94676d88360
  status:
    conditions:
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "False"
      type: Delivered
    - lastTransitionTime: "2027-01-05T04:09:33Z"
      message: the NotificationProvider grouping is suspended
      observedGeneration: 1
      reason: ProviderSuspended
      status: "True"
      type: Reconciling
    excusedSince: "2027-01-05T04:09:33Z"
    guarantee: AtLeastOnce
    observedGeneration: 1
    phase: Pending
