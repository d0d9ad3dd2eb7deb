- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-27T12:16:32Z"
    generation: 2
    name: expiries
    uid: 123e9ffe-60c7-4bc9-a6ed-19dc5d3602e4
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
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: 1 of 16 objects failed; see the other conditions
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: '1 of 16 objects: released/cm-failing: dueTimeExpression: cannot parse
        "soon" as a date: unknown format; use 2027-03-01 or 2027-03-01T09:00:00Z'
      observedGeneration: 2
      reason: ObjectsFailed
      status: "True"
      type: ObjectsFailed
    - lastTransitionTime: "2026-12-27T12:16:34Z"
      message: '2 of 11 open items have values from an earlier template or expression,
        including those for released/cm-earlier-template-open, released/cm-earlier-template-overdue.
        They are updated when their dates change; to update them now, run: kubectl
        annotate workitems -A -l workitem.dev/source=expiries workitem.dev/reapply-template=true'
      observedGeneration: 2
      reason: ItemsOutdated
      status: "True"
      type: ItemsOutdated
    failed: 1
    objects: 16
    observedGeneration: 2
    openItems: 11
    outdatedItems: 2
    undated: 2
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-27T12:16:44Z"
    generation: 1
    name: invalid
    uid: 557d8041-3afa-4a23-971a-9b6da92031e9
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
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:44Z"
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
    creationTimestamp: "2026-12-27T12:16:44Z"
    generation: 1
    name: limited
    uid: c844a4f8-76c5-458b-8611-a4e1cfa6be73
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
    - lastTransitionTime: "2026-12-27T12:16:45Z"
      message: 1 of 2 objects failed; see the other conditions
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:45Z"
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
    creationTimestamp: "2026-12-27T12:16:44Z"
    generation: 1
    name: not-installed
    uid: c2d4e7a1-57ae-41ff-83b7-7e1799e22ed9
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
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "True"
      type: Reconciling
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2026-12-27T12:16:44Z"
    generation: 1
    name: suspended
    uid: cf7dab55-21e1-4cdb-8781-459ba4aea2dd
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
    - lastTransitionTime: "2026-12-27T12:16:44Z"
      message: 'spec.suspend is set: no items are created or updated'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    observedGeneration: 1
