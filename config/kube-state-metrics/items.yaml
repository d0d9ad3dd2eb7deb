# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: has kube-state-metrics make a few series for each WorkItem, for those who want to see single items in
# Prometheus. docs/operations/monitoring.md says how.
kind: CustomResourceStateMetrics
spec:
  resources:
  - groupVersionKind:
      group: workitem.dev
      version: v1alpha1
      kind: WorkItem
    metricNamePrefix: workitem
    # An item need not have a due time, and a new one has no status. Neither is an error to be logged.
    errorLogV: 10
    labelsFromPath:
      namespace: [metadata, namespace]
      name: [metadata, name]
    metrics:
    - name: item_info
      help: Who has to do an item, and how important it is.
      each:
        type: Info
        info:
          labelsFromPath:
            assignee: [spec, assignee]
            priority: [spec, priority]
    - name: item_phase
      help: 1 for the phase that an item is in.
      each:
        type: StateSet
        stateSet:
          labelName: phase
          path: [status, phase]
          list: [Open, Overdue, Completed, Cancelled]
    - name: item_due_timestamp_seconds
      help: The dueTime of an item. If it is snoozed for longer, it is due then.
      each:
        type: Gauge
        gauge:
          path: [spec, dueTime]
    - name: item_snoozed_until_timestamp_seconds
      help: Until when an item is snoozed.
      each:
        type: Gauge
        gauge:
          path: [spec, snoozedUntil]
    - name: item_condition
      help: 1 if a condition of an item is True, 0 if it is False or Unknown.
      each:
        type: Gauge
        gauge:
          path: [status, conditions]
          labelsFromPath:
            type: [type]
            reason: [reason]
          valueFrom: [status]
