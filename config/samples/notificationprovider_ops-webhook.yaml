# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# A webhook whose receiver deduplicates requests by idempotency key, so a retry after a crash or timeout has
# no further effect.
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: ops-webhook
spec:
  type: Webhook
  webhook:
    url: https://hooks.example.com/ops
    # The operator signs each request with this Standard Webhooks key.
    signingSecretRef:
      name: ops-webhook
      key: whsec
    headers:
    - name: X-Team
      value: sre
  idempotency:
    # Set Keyed only if the receiver's documentation guarantees deduplication.
    mode: Keyed
    window: 24h
