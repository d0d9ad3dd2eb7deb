# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for each namespace that has a review date:
#
#   kubectl annotate namespace NAMESPACE example.com/review=2035-03-01
#
# The preset config/sources/namespaces.yaml reads another annotation, so that applying both creates no duplicates.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: namespace-reviews
spec:
  resource: {version: v1, resource: namespaces}
  dueTimeExpression: object.metadata.?annotations[?'example.com/review']
  dueAt: "09:00"
  titleExpression: "'Is the namespace ' + object.metadata.name + ' still needed?'"
  assigneeExpression: object.metadata.?annotations[?'workitem.dev/owner']
  # A missed review stays in reports after its namespace is deleted. This namespace must exist.
  itemNamespace: platform
  template:
    spec:
      # The review is on time until its day ends in spec.timeZone, or else in the item's inherited zone or UTC.
      allDay: true
      notify:
      - providerName: platform/team-chat
      reminders:
      - before: 7d
