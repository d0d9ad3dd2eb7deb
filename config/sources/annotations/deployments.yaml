# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each Deployment that has a date in the annotation workitem.dev/expires.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-source-expiring-deployments
  labels:
    workitem.dev/aggregate-to-source: "true"
rules:
- apiGroups: [apps]
  resources: [deployments]
  verbs: [list, watch]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: expiring-deployments
spec:
  resource: {group: apps, version: v1, resource: deployments}
  read: Metadata
  dueTimeExpression: object.metadata.?annotations[?'workitem.dev/expires']
  dueAt: "09:00"
  titleExpression: object.metadata.?annotations[?'workitem.dev/title'].orValue('The Deployment ' + object.metadata.name + ' expires')
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  classNameExpression: object.metadata.?annotations[?'workitem.dev/class']
  template:
    spec:
      allDay: true
