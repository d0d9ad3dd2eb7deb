# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Unit tests for promtool. The time starts at 0.
rule_files: [rules.yaml]
tests:
- name: an item is due soon from 7 days before its due time
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Open"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 605400x30}  # 7d10m
  promql_expr_test:
  - eval_time: 9m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples: []
  - eval_time: 10m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemDueSoon"}', value: 1}

- name: a snooze ends before the due time
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Open"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 3600x30}
  - {series: 'workitem_item_snoozed_until_timestamp_seconds{name="a",namespace="ops"}', values: 600x30}
  promql_expr_test:
  - eval_time: 9m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples: []
  - eval_time: 10m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemDueSoon"}', value: 1}

- name: a late item is not due soon between the end of its snooze and the change of its phase
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Open"}', values: 1x10 0x20}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Overdue"}', values: 0x10 1x20}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_snoozed_until_timestamp_seconds{name="a",namespace="ops"}', values: 600x30}
  promql_expr_test:
  - eval_time: 10m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples: []
  - eval_time: 11m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemOverdue"}', value: 1}

- name: an item without spec.dueTime was rescheduled
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Open"}', values: 1x30}
  - {series: 'workitem_item_rescheduled_due_timestamp_seconds{name="a",namespace="ops"}', values: 3600x30}
  promql_expr_test:
  - eval_time: 10m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemDueSoon"}', value: 1}

- name: an item with dueDate is overdue
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Overdue"}', values: 1x30}
  - {series: 'workitem_item_observed_due_timestamp_seconds{name="a",namespace="ops"}', values: 1x30}
  promql_expr_test:
  - eval_time: 10m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemOverdue"}', value: 1}

- name: an alert ends 3 minutes after the completion
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Overdue"}', values: 1x9 0x20}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Completed"}', values: 0x9 1x20}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 1x30}
  promql_expr_test:
  - eval_time: 12m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemOverdue"}', value: 1}
  - eval_time: 13m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples: []

- name: an alert outlasts a restart of kube-state-metrics, and a longer outage has its own alert
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x4 stale _ 1x2 stale}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Overdue"}', values: 1x4 stale _ 1x2 stale}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 1x4 stale _ 1x2 stale}
  promql_expr_test:
  - eval_time: 6m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemOverdue"}', value: 1}
  - eval_time: 12m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemOverdue"}', value: 1}
  - eval_time: 13m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemMetricsAbsent"}', value: 1}

- name: a relabeling drops one of the metrics
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 1x30}
  promql_expr_test:
  - eval_time: 3m
    expr: count by (alertname) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{alertname="WorkItemMetricsAbsent"}', value: 1}

- name: a restart of Prometheus leaves the series of the previous assignee without a staleness marker
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops",assignee="ada"}', values: 1x4}
  - {series: 'workitem_item_info{name="a",namespace="ops",assignee="bob"}', values: _x5 1x25}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Overdue"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 1x30}
  promql_expr_test:
  - eval_time: 5m
    expr: count by (assignee) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{assignee="ada"}', value: 1}
    - {labels: '{assignee="bob"}', value: 1}
  - eval_time: 15m
    expr: count by (assignee) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{assignee="bob"}', value: 1}

- name: items with the same name stay apart
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",phase="Overdue"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops"}', values: 1x30}
  - {series: 'workitem_item_info{name="a",namespace="ops",cluster="eu"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="ops",cluster="eu",phase="Overdue"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="ops",cluster="eu"}', values: 1x30}
  - {series: 'workitem_item_info{name="a",namespace="web"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="web",phase="Overdue"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="web"}', values: 1x30}
  - {series: 'workitem_item_condition{name="a",namespace="ops",type="Acknowledged",reason="Taken"}', values: 1x30}
  promql_expr_test:
  - eval_time: 1m
    expr: count by (cluster, namespace, acknowledged) (ALERTS{alertstate="firing"})
    exp_samples:
    - {labels: '{namespace="ops",acknowledged="true"}', value: 1}
    - {labels: '{namespace="ops",acknowledged="false",cluster="eu"}', value: 1}
    - {labels: '{namespace="web",acknowledged="false"}', value: 1}

- name: two replicas without honor_labels give one alert in the namespace of the item
  interval: 1m
  input_series:
  - {series: 'workitem_item_info{name="a",namespace="monitoring",exported_namespace="ops",pod="x",priority="High"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="monitoring",exported_namespace="ops",pod="x",phase="Overdue"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="monitoring",exported_namespace="ops",pod="x"}', values: 1x30}
  - {series: 'workitem_item_info{name="a",namespace="monitoring",exported_namespace="ops",pod="y",priority="High"}', values: 1x30}
  - {series: 'workitem_item_phase{name="a",namespace="monitoring",exported_namespace="ops",pod="y",phase="Overdue"}', values: 1x30}
  - {series: 'workitem_item_due_timestamp_seconds{name="a",namespace="monitoring",exported_namespace="ops",pod="y"}', values: 1x30}
  alert_rule_test:
  - eval_time: 1m
    alertname: WorkItemOverdue
    exp_alerts:
    - exp_labels: {namespace: ops, workitem: a, priority: High, acknowledged: "false", severity: warning}
      exp_annotations:
        summary: A WorkItem is overdue
        description: WorkItem a in namespace ops was due at 1970-01-01 00:00:01 +0000 UTC.
        runbook_url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/runbook.md#workitemoverdue
