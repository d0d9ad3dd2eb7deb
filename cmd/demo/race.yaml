# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# An item that is already overdue, and a webhook whose receiver deduplicates requests by idempotency key.
apiVersion: v1
kind: Namespace
metadata:
  name: race
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: billing
spec:
  type: Webhook
  webhook:
    url: ${URL}
  idempotency:
    mode: Keyed
  # A retry after a lost response waits for the Lease to expire. A shorter Lease could expire during a request on a
  # busy machine.
  leaseDuration: 12s
  timeout: 1m
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: pay-invoice
spec:
  title: Pay the invoice
  dueTime: ${DUE}
  notify:
  - providerName: billing
