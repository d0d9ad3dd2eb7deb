# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# These rules read the metrics of config/kube-state-metrics/items.yaml.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: workitem-operator-items
  namespace: workitem-system
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  groups:
  - name: workitem-items
    rules:
    # The current due time of each item that is not finished, not snoozed and not a digest.
    #
    # The acknowledgement comes from the condition, because spec.acknowledgement stays after it has expired. The joins
    # match the series of one kube-state-metrics replica, and max then merges the replicas. Without honor_labels,
    # Prometheus has moved the item's namespace to exported_namespace.
    - record: workitem:active_due_timestamp_seconds:max
      expr: |-
        max by (cluster, namespace, workitem, assignee, priority, acknowledged, phase) (
          label_replace(
            label_replace(
              (
                label_replace(workitem_item_info{digest!="true"}, "acknowledged", "true", "", "")
                  and ignoring (assignee, priority, digest, acknowledged, type, reason)
                  workitem_item_condition{type="Acknowledged"} == 1
                or ignoring (acknowledged)
                label_replace(workitem_item_info{digest!="true"}, "acknowledged", "false", "", "")
              )
              * ignoring (assignee, priority, digest, acknowledged) group_left ()
              (
                (
                  workitem_item_rescheduled_due_timestamp_seconds
                    or workitem_item_due_timestamp_seconds
                    or workitem_item_observed_due_timestamp_seconds
                )
                  unless workitem_item_snoozed_until_timestamp_seconds > time()
              )
              * ignoring (assignee, priority, digest, acknowledged, phase) group_left (phase)
              (workitem_item_phase{phase=~"Open|Overdue"} == 1),
              "workitem", "$1", "name", "(.+)"
            ),
            "namespace", "$1", "exported_namespace", "(.+)"
          )
        )
    - alert: WorkItemDueSoon
      # When the snooze of a late item ends, its phase is still Open until the next scrape. The lower bound excludes it.
      expr: |-
        max without (phase) (workitem:active_due_timestamp_seconds:max{phase="Open"})
          > time()
          <= time() + 7 * 86400
      # A failed scrape or a restart of kube-state-metrics must not resolve the alerts.
      keep_firing_for: 3m
      labels:
        severity: info
      annotations:
        summary: A WorkItem is due soon
        description: WorkItem {{ $labels.workitem }} in namespace {{ $labels.namespace }} is due at {{ $value | humanizeTimestamp }}.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemduesoon
    - alert: WorkItemOverdue
      expr: |-
        max without (phase) (workitem:active_due_timestamp_seconds:max{phase="Overdue"})
      keep_firing_for: 3m
      labels:
        severity: warning
      annotations:
        summary: A WorkItem is overdue
        description: WorkItem {{ $labels.workitem }} in namespace {{ $labels.namespace }} was due at {{ $value | humanizeTimestamp }}.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemoverdue
    - alert: WorkItemMetricsAbsent
      expr: |-
        absent(workitem_item_info)
          or absent(workitem_item_phase)
          or absent(
            workitem_item_rescheduled_due_timestamp_seconds
              or workitem_item_due_timestamp_seconds
              or workitem_item_observed_due_timestamp_seconds
          )
      # Equal to keep_firing_for above, so that this alert begins when an outage ends the others.
      for: 3m
      labels:
        severity: warning
      annotations:
        summary: Prometheus has no per-item metrics
        description: WorkItemDueSoon and WorkItemOverdue cannot fire. Either kube-state-metrics does not export WorkItems, or no WorkItem has a due time.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemmetricsabsent
