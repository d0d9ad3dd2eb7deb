# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem in each namespace that has an expiry date:
#
#   kubectl annotate namespace NAMESPACE example.com/expires=2035-03-01
#
# The items notify the provider ops-webhook in their own namespace. A WorkItemSource is cluster-scoped. For
# details, see docs/guides/sources.md, and for more sources, see config/sources.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: namespace-expiry
spec:
  resource: {version: v1, resource: namespaces}
  # Namespaces without the annotation get no item.
  dueTimeExpression: object.metadata.?annotations[?'example.com/expires']
  # When the item notifies on its day.
  dueAt: "09:00"
  timeZone: Europe/Berlin
  titleExpression: "'Delete or extend the namespace ' + object.metadata.name"
  template:
    spec:
      # The work is on time until its day ends in timeZone.
      allDay: true
      notify:
      - providerName: ops-webhook
      reminders:
      - before: 7d
