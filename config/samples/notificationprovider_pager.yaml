# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# A webhook for a paging service that does not deduplicate requests. If the outcome of a request is unknown,
# the operator does not retry it. The NotificationOutbox becomes Held until a user decides what to do.
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: pager
spec:
  type: Webhook
  webhook:
    url: https://hooks.example.com/pager
    headers:
    # Keep credentials in a Secret. Every user who can read the provider can see a plain value.
    - name: Authorization
      valueFrom:
        secretKeyRef:
          name: ops-webhook
          key: pager-token
  # WorkItems in namespaces with this label can use the provider as NAMESPACE/pager.
  sharedWith:
    namespaceSelector:
      matchLabels:
        tier: product
  onAmbiguous: Hold
  timeout: 5s
  # Retry at least once a minute while the service cannot be reached.
  retry:
    maxBackoff: 1m
