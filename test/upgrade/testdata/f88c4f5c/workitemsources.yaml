- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-02T06:52:05Z"
    generation: 2
    name: expiries
    uid: 19be7f52-38be-4ad1-864b-df5b65e77421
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
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: 1 of 18 objects failed; see the other conditions
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: '2 of 11 open items have values from an earlier template or expression,
        including those for released/cm-earlier-template-open, released/cm-earlier-template-overdue.
        They are updated when their dates change; to update them now, run: kubectl
        annotate workitems -A -l workitem.dev/source=expiries workitem.dev/reapply-template=true'
      observedGeneration: 2
      reason: ItemsOutdated
      status: "True"
      type: ItemsOutdated
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: '1 of 18 objects: released/cm-failing: dueTimeExpression: cannot parse
        "soon" as a date: unknown format; use 2027-03-01 or 2027-03-01T09:00:00Z'
      observedGeneration: 2
      reason: ObjectsFailed
      status: "True"
      type: ObjectsFailed
    - lastTransitionTime: "2027-01-02T06:52:11Z"
      message: '1 of 18 objects: released/cm-failing: dueTimeExpression: cannot parse
        "soon" as a date: unknown format; use 2027-03-01 or 2027-03-01T09:00:00Z'
      observedGeneration: 2
      reason: ObjectsFailed
      status: "True"
      type: Degraded
    failed: 1
    objects: 18
    observedGeneration: 2
    openItems: 11
    outdatedItems: 2
    undated: 4
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-02T06:53:26Z"
    generation: 1
    name: invalid
    uid: eebb8605-951d-42d2-a276-83a58f526cff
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
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "True"
      type: Degraded
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-02T06:53:26Z"
    generation: 1
    name: limited
    uid: 64a1c7ef-753b-4fa6-a13e-9c4551f085bd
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
    - lastTransitionTime: "2027-01-02T06:53:27Z"
      message: 1 of 2 objects failed; see the other conditions
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:27Z"
      message: '1 namespaces have reached the limit of 1 open items: released (1 dates
        without an item); complete some items or increase spec.limitPerNamespace'
      observedGeneration: 1
      reason: LimitReached
      status: "True"
      type: LimitReached
    - lastTransitionTime: "2027-01-02T06:53:27Z"
      message: '1 namespaces have reached the limit of 1 open items: released (1 dates
        without an item); complete some items or increase spec.limitPerNamespace'
      observedGeneration: 1
      reason: LimitReached
      status: "True"
      type: Degraded
    failed: 1
    objects: 2
    observedGeneration: 1
    openItems: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-02T06:53:26Z"
    generation: 1
    name: not-installed
    uid: ce2c9b6a-c450-4178-a1b7-1ae69ca552e1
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
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-02T06:53:27Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "True"
      type: Degraded
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-02T06:52:04Z"
    generation: 1
    name: retaining
    uid: 2c836710-a897-4d04-ae4c-b6ff2e5a98bf
  spec:
    assigneeExpression: object.metadata.annotations['owner']
    dueTimeExpression: object.metadata.annotations['expires']
    keepWithdrawn: 100d
    limitPerNamespace: 1000
    resource:
      resource: configmaps
      version: v1
    selector:
      matchLabels:
        source: retaining
    template:
      spec:
        notify:
        - providerName: plain
    titleExpression: '''Renew '' + object.metadata.name'
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T06:52:06Z"
      message: no objects are selected
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-02T06:53:26Z"
    generation: 1
    name: suspended
    uid: d8a07df6-bf6b-497c-b469-37e2231f202a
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
    - lastTransitionTime: "2027-01-02T06:53:26Z"
      message: 'spec.suspend is set: no items are created or updated'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    observedGeneration: 1
