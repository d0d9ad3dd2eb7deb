# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# A WorkItem with two escalation steps. Each delay counts from dueTime, and the steps must be in increasing
# order.
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: rotate-database-password
spec:
  title: Rotate the password of the orders database
  description: |
    1. Add the new password and keep the old one.
    2. Restart the services that use the database.
    3. Remove the old password.
  # 09:00 in Berlin.
  dueTime: "2026-12-01T09:00:00+01:00"
  assignee: team-orders
  priority: High
  notify:
  - providerName: ops-webhook
  escalations:
  - after: 1h30m
    notify:
    - providerName: ops-webhook
  - after: 24h
    notify:
    - providerName: pager
