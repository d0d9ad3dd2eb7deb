- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-01T11:45:32Z"
    generation: 2
    name: expiries
    uid: 6dc6e834-5073-4754-8b0e-de892f484007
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
    - lastTransitionTime: "2027-01-01T11:45:34Z"
      message: 1 of 18 objects failed; see the other conditions
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:45:34Z"
      message: '1 of 18 objects: released/cm-failing: dueTimeExpression: cannot parse
        "soon" as a date: unknown format; use 2027-03-01 or 2027-03-01T09:00:00Z'
      observedGeneration: 2
      reason: ObjectsFailed
      status: "True"
      type: ObjectsFailed
    - lastTransitionTime: "2027-01-01T11:45:34Z"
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
    creationTimestamp: "2027-01-01T11:46:45Z"
    generation: 1
    name: invalid
    uid: 3b6afc5e-6bfe-4650-b1b4-9659b9f99fe1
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
    - lastTransitionTime: "2027-01-01T11:46:45Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:45Z"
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
    creationTimestamp: "2027-01-01T11:46:45Z"
    generation: 1
    name: limited
    uid: a1bd0280-b56d-4401-b2a7-c7f125c7dcc1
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
    - lastTransitionTime: "2027-01-01T11:46:46Z"
      message: 1 of 2 objects failed; see the other conditions
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:46Z"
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
    creationTimestamp: "2027-01-01T11:46:45Z"
    generation: 1
    name: not-installed
    uid: 553ddd7a-f69f-462a-8e9c-bcca1c0dc6d4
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
    - lastTransitionTime: "2027-01-01T11:46:45Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T11:46:45Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "True"
      type: Reconciling
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-01T11:45:30Z"
    generation: 1
    name: retaining
    uid: f1938883-a8aa-4c84-9ecb-2ee8083daf42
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
    - lastTransitionTime: "2027-01-01T11:45:33Z"
      message: no objects are selected
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-01T11:46:45Z"
    generation: 1
    name: suspended
    uid: dae67cea-11dc-4b70-8c05-0b8dfd5f865d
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
    - lastTransitionTime: "2027-01-01T11:46:45Z"
      message: 'spec.suspend is set: no items are created or updated'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    observedGeneration: 1
