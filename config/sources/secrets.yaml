# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each Secret that has an expiry date in the annotation workitem.dev/expires.
#
# Kubernetes RBAC cannot restrict access to metadata, so this ClusterRole lets the ServiceAccount
# workitem-operator-planner read every Secret in the cluster. The operator requests only metadata, and
# expressions cannot access Secret data. However, an attacker who obtains the ServiceAccount's token can read
# all Secrets. To avoid this risk, put the annotation on another object, such as a ConfigMap.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-source-secrets
  labels:
    workitem.dev/aggregate-to-source: "true"
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [list, watch]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: secrets
spec:
  resource: {version: v1, resource: secrets}
  dueTimeExpression: object.metadata.?annotations[?'workitem.dev/expires']
  dueAt: "09:00"
  titleExpression: "'The Secret ' + object.metadata.name + ' expires'"
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  template:
    spec:
      allDay: true
      priority: High
      notify:
      - providerName: platform/team-chat
      reminders:
      - before: 14d
      - before: 1d
