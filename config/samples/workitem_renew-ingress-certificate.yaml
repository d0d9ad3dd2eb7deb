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
  # The item notifies at 09:00 on this day in timeZone, or else in UTC. For a time of day, set dueTime instead.
  dueDate: 2026-12-01
  assignee: sre-oncall
  notify:
  - providerName: ops-webhook
