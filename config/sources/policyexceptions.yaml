# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each Kyverno PolicyException, due on the date in the annotation workitem.dev/end. For
# exceptions to CEL policies, in the group policies.kyverno.io, spec.expiresAt takes precedence if it is set.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-source-policyexceptions
  labels:
    workitem.dev/aggregate-to-source: "true"
rules:
- apiGroups: ["kyverno.io", "policies.kyverno.io"]
  resources: [policyexceptions]
  verbs: [list, watch]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: policyexceptions
  annotations:
    workitem.dev/optional-resource: policyexceptions.kyverno.io
spec:
  resource: {group: kyverno.io, version: v2, resource: policyexceptions}
  dueTimeExpression: object.metadata.?annotations[?'workitem.dev/end']
  dueAt: "09:00"
  titleExpression: "'The policy exception ' + object.metadata.name + ' ends'"
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  template:
    spec:
      allDay: true
      description: Delete it, or have it extended.
      notify:
      - providerName: platform/team-chat
      reminders:
      - before: 14d
      - before: 1d
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: cel-policyexceptions
  annotations:
    workitem.dev/optional-resource: policyexceptions.policies.kyverno.io
spec:
  resource: {group: policies.kyverno.io, resource: policyexceptions}
  dueTimeExpression: object.?spec.expiresAt.or(object.metadata.?annotations[?'workitem.dev/end'])
  dueAt: "09:00"
  titleExpression: "'The policy exception ' + object.metadata.name + ' ends'"
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  template:
    spec:
      allDay: true
      description: Delete it, or have it extended.
      notify:
      - providerName: platform/team-chat
      reminders:
      - before: 14d
      - before: 1d
