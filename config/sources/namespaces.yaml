# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each namespace that has a review date:
#
#   kubectl annotate namespace shop workitem.dev/review=2035-03-01
#
# The annotation workitem.dev/owner sets the assignee. This source needs no additional RBAC permissions.
#
# Each item is deleted with its namespace. To keep missed reviews, see config/samples/sources/namespace-reviews.yaml.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: namespaces
spec:
  resource: {version: v1, resource: namespaces}
  dueTimeExpression: object.metadata.?annotations[?'workitem.dev/review']
  dueAt: "09:00"
  titleExpression: "'Is the namespace ' + object.metadata.name + ' still needed?'"
  assigneeExpression: object.metadata.annotations['workitem.dev/owner']
  template:
    spec:
      allDay: true
      notify:
      - providerName: platform/team-chat
      reminders:
      - before: 7d
