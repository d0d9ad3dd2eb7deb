- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-09T17:32:04Z"
    generation: 2
    name: expiries
    uid: 55063107-38a4-4732-a13d-9eff08f62c52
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
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: 1 of 18 objects failed; see the other conditions
      observedGeneration: 2
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: '1 of 18 objects: released/cm-failing: dueTimeExpression: cannot parse
        "soon" as a date: unknown format; use 2027-03-01 or 2027-03-01T09:00:00Z'
      observedGeneration: 2
      reason: ObjectsFailed
      status: "True"
      type: ObjectsFailed
    - lastTransitionTime: "2027-01-09T17:32:05Z"
      message: '2 of 11 open items have values from an earlier template or expression,
        including those for released/cm-earlier-template-open, released/cm-earlier-template-overdue.
        They are updated when their dates change; to update them now, run: kubectl
        annotate workitems -A -l workitem.dev/source=expiries workitem.dev/reapply-template=true'
      observedGeneration: 2
      reason: ItemsOutdated
      status: "True"
      type: ItemsOutdated
    - lastTransitionTime: "2027-01-09T17:32:05Z"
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
    creationTimestamp: "2027-01-09T17:33:23Z"
    generation: 1
    name: invalid
    uid: b6848309-536d-4b47-9df0-40b4120b346b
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
    - lastTransitionTime: "2027-01-09T17:33:23Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:23Z"
      message: 'spec.dueTimeExpression: line 1, column 8: Syntax error: no viable
        alternative at input ''.''; strings must be quoted, as in ''Renew '' + object.metadata.name'
      observedGeneration: 1
      reason: ExpressionInvalid
      status: "True"
      type: Stalled
    - lastTransitionTime: "2027-01-09T17:33:23Z"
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
    creationTimestamp: "2027-01-09T17:33:23Z"
    generation: 1
    name: limited
    uid: 91fb1288-7f69-400e-818d-9cba2ee2dbf2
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
    - lastTransitionTime: "2027-01-09T17:33:25Z"
      message: 1 of 2 objects failed; see the other conditions
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:25Z"
      message: '1 namespaces have reached the limit of 1 open items: released (1 dates
        without an item); complete some items or increase spec.limitPerNamespace'
      observedGeneration: 1
      reason: LimitReached
      status: "True"
      type: LimitReached
    - lastTransitionTime: "2027-01-09T17:33:25Z"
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
    creationTimestamp: "2027-01-09T17:33:23Z"
    generation: 1
    name: not-installed
    uid: 50b6054b-50b7-415c-8fc1-c32c6299ea43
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
    - lastTransitionTime: "2027-01-09T17:33:23Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-09T17:33:23Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-09T17:33:24Z"
      message: waiting for v1 widgets in example.com to be installed
      observedGeneration: 1
      reason: KindNotInstalled
      status: "True"
      type: Degraded
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-09T17:33:26Z"
    generation: 1
    name: renamed
    uid: 44b6ba1d-259d-4493-a274-f93f8d9f544b
  spec:
    assigneeExpression: object.metadata.annotations['owner']
    dueTimeExpression: object.metadata.annotations['expires']
    limitPerNamespace: 1000
    resource:
      resource: configmaps
      version: v1
    selector:
      matchLabels:
        source: former
    template:
      spec:
        notify:
        - providerName: plain
    titleExpression: '''Renew '' + object.metadata.name'
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T17:33:27Z"
      message: every selected object with a date has an item
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    objects: 1
    observedGeneration: 1
    openItems: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-09T17:32:02Z"
    generation: 1
    name: retaining
    uid: 560228fb-07bd-416f-9918-245e980616cd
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
    - lastTransitionTime: "2027-01-09T17:32:04Z"
      message: no objects are selected
      observedGeneration: 1
      reason: Reconciled
      status: "True"
      type: Ready
    observedGeneration: 1
- apiVersion: workitem.dev/v1alpha1
  kind: WorkItemSource
  metadata:
    creationTimestamp: "2027-01-09T17:33:23Z"
    generation: 1
    name: suspended
    uid: 29826712-782b-4abc-8bed-99478fcf90ea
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
    - lastTransitionTime: "2027-01-09T17:33:23Z"
      message: 'spec.suspend is set: no items are created or updated'
      observedGeneration: 1
      reason: Suspended
      status: "True"
      type: Ready
    observedGeneration: 1
