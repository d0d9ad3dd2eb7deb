# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each Cluster API control plane Machine, due when its certificates expire. Replacing
# the Machine renews the certificates and cancels the item. If a rollout replaces it before the first
# reminder, no notification is sent.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-source-machines
  labels:
    workitem.dev/aggregate-to-source: "true"
rules:
- apiGroups: ["cluster.x-k8s.io"]
  resources: [machines]
  verbs: [list, watch]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: machines
  annotations:
    workitem.dev/optional-resource: machines.cluster.x-k8s.io
spec:
  # The version is omitted because v1beta2 requires Cluster API 1.11, and v1beta1 has the same field.
  resource: {group: cluster.x-k8s.io, resource: machines}
  dueTimeExpression: object.?status.certificatesExpiryDate
  dueAt: "09:00"
  titleExpression: "'The certificates of the machine ' + object.metadata.name + ' expire'"
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  template:
    spec:
      priority: High
      notify:
      - providerName: platform/team-chat
      reminders:
      - before: 30d
      - before: 7d
