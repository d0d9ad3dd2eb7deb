- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-31T07:15:49Z"
    generation: 2
    name: expiries
    uid: 92d36ee8-2255-4ad8-aa78-186ae35a0dee
  spec:
    assigneeExpression: object.metadata.annotations['owner']
    dueTimeExpression: object.metadata.annotations['expires']
    limitPerNamespace: 1000
    resource:
      resource: configmaps
      version: v1
    selector:
      matchLabels:
        source: expiries
    template:
      spec:
        notify:
        - providerName: tracker
        priority: High
        reminders:
        - before: 7d
    titleExpression: '''Renew '' + object.metadata.name'
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: 1 of 18 objects failed; see the other conditions
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: '1 of 18 objects: released/cm-failing: dueTimeExpression: cannot parse
        "soon" as a date: unknown format; use 2027-03-01 or 2027-03-01T09:00:00Z'
      observedGeneration: 2
      reason: ObjectsFailed
      status: "True"
      type: ObjectsFailed
    - lastTransitionTime: "2026-12-31T07:15:50Z"
      message: '2 of 11 open items have values from an earlier template or expression,
        including those for released/cm-earlier-template-open, released/cm-earlier-template-overdue.
        They are updated when their dates change; to update them now, run: kubectl
        annotate workitems -A -l workitem.dev/source=expiries workitem.dev/reapply-template=true'
      observedGeneration: 2
      reason: ItemsOutdated
      status: "True"
      type: ItemsOutdated
    failed: 1
    objects: 18
    observedGeneration: 2
    openItems: 11
    outdatedItems: 2
    undated: 4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-31T07:15:59Z"
    generation: 1
    name: invalid
    uid: 8f407647-6c3a-43fd-aea2-1cedb7f1f98a
  spec:
    assigneeExpression: object.metadata.annotations['owner']
    dueTimeExpression: object.
    limitPerNamespace: 1000
    resource:
      resource: configmaps
      version: v1
    selector:
      matchLabels:
        source: invalid
    template:
      spec:
        notify:
        - providerName: plain
    titleExpression: '''Renew '' + object.metadata.name'
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "True"
      type: Stalled
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-31T07:15:59Z"
    generation: 1
    name: limited
    uid: d6248977-9371-4ee4-8ab3-5b21907ec4d8
  spec:
    assigneeExpression: object.metadata.annotations['owner']
    dueAt: "09:00"
    dueTimeExpression: object.metadata.annotations['expires']
    limitPerNamespace: 1
    resource:
      resource: configmaps
      version: v1
    selector:
      matchLabels:
        source: limited
    template:
      spec:
        notify:
        - providerName: plain
    timeZone: Europe/Berlin
    titleExpression: '''Renew '' + object.metadata.name'
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:16:00Z"
      message: 1 of 2 objects failed; see the other conditions
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:16:00Z"
      message: '1 namespaces have reached the limit of 1 open items: released (1 dates
        without an item); complete some items or increase spec.limitPerNamespace'
      observedGeneration: 1
      reason: LimitReached
      status: "True"
      type: LimitReached
    failed: 1
    objects: 2
    observedGeneration: 1
    openItems: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-31T07:15:59Z"
    generation: 1
    name: not-installed
    uid: 33b7ce8e-4bdf-43c0-bc57-c3fc1c865315
  spec:
    assigneeExpression: object.metadata.annotations['owner']
    dueTimeExpression: object.metadata.annotations['expires']
    limitPerNamespace: 1000
    resource:
      group: example.com
      resource: widgets
      version: v1
    selector:
      matchLabels:
        source: not-installed
    template:
      spec:
        notify:
        - providerName: plain
    titleExpression: '''Renew '' + object.metadata.name'
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "True"
      type: Reconciling
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-31T07:15:59Z"
    generation: 1
    name: suspended
    uid: acdafd96-ca88-41e6-ba14-f573953c381f
  spec:
    assigneeExpression: object.metadata.annotations['owner']
    dueTimeExpression: object.metadata.annotations['expires']
    limitPerNamespace: 1000
    resource:
      resource: configmaps
      version: v1
    selector:
      matchLabels:
        source: suspended
    suspend: true
    template:
      spec:
        notify:
        - providerName: plain
    titleExpression: '''Renew '' + object.metadata.name'
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T07:15:59Z"
      message: 'spec.suspend is set: no items are created or updated'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    observedGeneration: 1
