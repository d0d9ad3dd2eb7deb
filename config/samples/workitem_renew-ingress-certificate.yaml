# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# A basic WorkItem: a task, its due time, and the provider to notify when it becomes overdue.
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: renew-ingress-certificate
spec:
  title: Renew the ingress certificate
  description: The current certificate expires on December 8.
  # An RFC 3339 time, including the UTC offset.
  dueTime: "2026-12-01T09:00:00Z"
  assignee: sre-oncall
  notify:
  - providerName: ops-webhook
