# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Triggers, acknowledges and resolves PagerDuty incidents. Add an Events API v2 integration to the service,
# and copy its integration key into the Secret. For details, see docs/providers/pagerduty.md.
apiVersion: v1
kind: Secret
metadata:
  name: pagerduty
stringData:
  routing-key: KEY
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: pagerduty
spec:
  type: PagerDuty
  pagerDuty:
    # Use EU for an account at NAME.eu.pagerduty.com.
    region: US
    routingKeyFrom:
      secretKeyRef: {name: pagerduty, key: routing-key}
