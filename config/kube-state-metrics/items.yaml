# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: configures kube-state-metrics to export metrics for individual WorkItems.
# See docs/reference/metrics.md#per-item-metrics.
kind: CustomResourceStateMetrics
spec:
  resources:
  - groupVersionKind:
      group: workitem.dev
      version: v1alpha1
      kind: WorkItem
    metricNamePrefix: workitem
    # The due time is optional and new items have no status, so missing fields must not be logged as errors.
    errorLogV: 10
    labelsFromPath:
      namespace: [metadata, namespace]
      name: [metadata, name]
    metrics:
    - name: item_info
      help: Assignee and priority of the WorkItem.
      each:
        type: Info
        info:
          labelsFromPath:
            assignee: [spec, assignee]
            priority: [spec, priority]
            digest: [metadata, labels, workitem.dev/digest]
    - name: item_phase
      help: Phase of the WorkItem. The value is 1 for the current phase.
      each:
        type: StateSet
        stateSet:
          labelName: phase
          path: [status, phase]
          list: [Open, Overdue, Completed, Cancelled]
    - name: item_due_timestamp_seconds
      help: Due time of the WorkItem as a Unix timestamp, ignoring any snooze or rescheduling.
      each:
        type: Gauge
        gauge:
          path: [spec, dueTime]
    - name: item_rescheduled_due_timestamp_seconds
      help: Due time that applies after a renewal or rescheduling, as a Unix timestamp.
      each:
        type: Gauge
        gauge:
          path: [status, rescheduledDueTime]
    - name: item_observed_due_timestamp_seconds
      help: Due time that the operator last observed, as a Unix timestamp. It is the only one of an item with dueDate.
      each:
        type: Gauge
        gauge:
          path: [status, history, observed, dueTime]
    - name: item_snoozed_until_timestamp_seconds
      help: End of the WorkItem's snooze as a Unix timestamp.
      each:
        type: Gauge
        gauge:
          path: [spec, snoozedUntil]
    - name: item_condition
      help: Status of a WorkItem condition. The value is 1 for True, and 0 for False or Unknown.
      each:
        type: Gauge
        gauge:
          path: [status, conditions]
          labelsFromPath:
            type: [type]
            reason: [reason]
          valueFrom: [status]
