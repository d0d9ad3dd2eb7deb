# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each ConfigMap that has a date in the annotation workitem.dev/expires.
#
# Kubernetes RBAC cannot restrict access to metadata. The planner requests only metadata, but an attacker who obtains its
# ServiceAccount's token can read all ConfigMaps.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: workitem-source-expiring-configmaps
  labels:
    workitem.dev/aggregate-to-source: "true"
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: [list, watch]
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: expiring-configmaps
spec:
  resource: {version: v1, resource: configmaps}
  read: Metadata
  dueTimeExpression: object.metadata.?annotations[?'workitem.dev/expires']
  dueAt: "09:00"
  titleExpression: object.metadata.?annotations[?'workitem.dev/title'].orValue('The ConfigMap ' + object.metadata.name + ' expires')
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  classNameExpression: object.metadata.?annotations[?'workitem.dev/class']
  template:
    spec:
      allDay: true
