apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/name: workitem-operator
  name: workitem-operator-items
  namespace: workitem-system
spec:
  groups:
  - name: workitem-items
    rules:
    - expr: |-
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
      record: workitem:active_due_timestamp_seconds:max
    - alert: WorkItemDueSoon
      annotations:
        description: WorkItem {{ $labels.workitem }} in namespace {{ $labels.namespace
          }} is due at {{ $value | humanizeTimestamp }}.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemduesoon
        summary: A WorkItem is due soon
      expr: |-
        max without (phase) (workitem:active_due_timestamp_seconds:max{phase="Open"})
          > time()
          <= time() + 7 * 86400
      keep_firing_for: 3m
      labels:
        severity: info
    - alert: WorkItemOverdue
      annotations:
        description: WorkItem {{ $labels.workitem }} in namespace {{ $labels.namespace
          }} was due at {{ $value | humanizeTimestamp }}.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemoverdue
        summary: A WorkItem is overdue
      expr: max without (phase) (workitem:active_due_timestamp_seconds:max{phase="Overdue"})
      keep_firing_for: 3m
      labels:
        severity: warning
    - alert: WorkItemMetricsAbsent
      annotations:
        description: WorkItemDueSoon and WorkItemOverdue cannot fire. Either kube-state-metrics
          does not export WorkItems, or no WorkItem has a due time.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemmetricsabsent
        summary: Prometheus has no per-item metrics
      expr: |-
        absent(workitem_item_info)
          or absent(workitem_item_phase)
          or absent(
            workitem_item_rescheduled_due_timestamp_seconds
              or workitem_item_due_timestamp_seconds
              or workitem_item_observed_due_timestamp_seconds
          )
      for: 3m
      labels:
        severity: warning
