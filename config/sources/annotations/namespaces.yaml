# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each namespace that has a date in the annotation workitem.dev/expires.
#
# The item is in that namespace, so it has the namespace's class and is deleted with it. This source needs no additional
# RBAC permissions.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: expiring-namespaces
spec:
  resource: {version: v1, resource: namespaces}
  read: Metadata
  dueTimeExpression: object.metadata.?annotations[?'workitem.dev/expires']
  dueAt: "09:00"
  titleExpression: object.metadata.?annotations[?'workitem.dev/title'].orValue('The namespace ' + object.metadata.name + ' expires')
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  template:
    spec:
      allDay: true
