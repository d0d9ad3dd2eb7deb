# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# A completed WorkItem. It sends no notifications, although its due time has passed. To reopen it, set state
# to Active.
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: upgrade-cluster
spec:
  title: Upgrade the cluster
  dueTime: "2026-01-15T17:00:00Z"
  assignee: sre-oncall
  state: Completed
  notify:
  - providerName: ops-webhook
